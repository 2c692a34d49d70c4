/** Decides what the response cache may do with a request, from its method, its credentials and its directives. */
package io.redtier.httprules.cache;
