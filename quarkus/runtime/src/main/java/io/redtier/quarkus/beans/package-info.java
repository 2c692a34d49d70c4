/** Creates the {@code Redtier} bean, and fires its policy changes as events. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.beans;
