/** Gives the keys of framework caches and annotated methods an identity that is the same in every process. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.key;
