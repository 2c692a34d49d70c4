/** Limits for HTTP requests, and what their clients are told. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.http;
