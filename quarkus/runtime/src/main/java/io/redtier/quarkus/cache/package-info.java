/** Quarkus' cache annotations on the caches of the policy document. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.cache;
