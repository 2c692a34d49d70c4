/** {@code ./redtier bench gateway}: the rate limit service behind real Traefik, and alone. */
package io.redtier.benchmarks.gateway;
