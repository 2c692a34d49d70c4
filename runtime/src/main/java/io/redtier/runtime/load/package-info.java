/** Protects the origin of a cache within one process: callers share the loads of a key, and a policy bounds all loads. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.load;
