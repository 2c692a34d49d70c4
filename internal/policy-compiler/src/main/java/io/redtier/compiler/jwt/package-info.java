/** The token issuers of a RateLimitPolicy: reads their public keys from Secrets. Pure. */
package io.redtier.compiler.jwt;
