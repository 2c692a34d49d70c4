/**
 * Reads the routes that RateLimitPolicies target, and compiles them into the route table of a namespace's rate limit
 * service. Does no I/O.
 */
package io.redtier.compiler.routes;
