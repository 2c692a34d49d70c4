/** Normalizes a request and reads the attributes that rate limits match. */
package io.redtier.httprules.request;
