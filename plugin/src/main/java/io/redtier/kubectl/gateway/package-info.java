/** Generates the configuration that makes a gateway call the rate limit service. Pure functions. */
package io.redtier.kubectl.gateway;
