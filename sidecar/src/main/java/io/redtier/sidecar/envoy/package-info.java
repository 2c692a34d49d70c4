/** Envoy's rate limit protocol, {@code envoy.service.ratelimit.v3}, over gRPC. */
package io.redtier.sidecar.envoy;
