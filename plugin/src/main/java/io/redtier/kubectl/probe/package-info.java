/** Verifies from outside that a gateway calls the rate limit service, and what it tells the service about a request. */
package io.redtier.kubectl.probe;
