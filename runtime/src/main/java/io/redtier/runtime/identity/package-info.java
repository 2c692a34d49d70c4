/** Verified identity for rate limits: the JSON Web Tokens of requests, and the public keys of their issuers. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.identity;
