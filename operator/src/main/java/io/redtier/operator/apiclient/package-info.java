/** The client of the API server, which keeps the objects of one namespace from stopping the operator or filling its heap. */
package io.redtier.operator.apiclient;
