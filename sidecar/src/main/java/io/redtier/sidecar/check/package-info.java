/** The decisions of the rate limit service, and its HTTP check for gateways. */
package io.redtier.sidecar.check;
