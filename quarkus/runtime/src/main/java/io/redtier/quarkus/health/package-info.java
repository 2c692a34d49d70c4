/** What an application with quarkus-smallrye-health reports. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.health;
