/** Traces the requests of the sidecar and of the rate limit service, and exports the spans by OTLP. */
package io.redtier.sidecar.trace;
