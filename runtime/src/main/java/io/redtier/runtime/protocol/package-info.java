/** The Redis protocol, its replies and SHA-256, for all programs of Redtier. Depends only on the JDK. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.protocol;
