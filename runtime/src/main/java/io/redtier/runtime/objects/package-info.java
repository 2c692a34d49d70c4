/** Caches of arbitrary Java objects under arbitrary keys, for the integrations with Spring and Quarkus. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.objects;
