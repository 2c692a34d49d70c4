/** Watches and caches the Kubernetes objects that policies depend on, and finds the policies that a change affects. */
package io.redtier.operator.policy.watch;
