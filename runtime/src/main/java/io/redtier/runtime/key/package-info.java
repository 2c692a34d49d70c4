/** Gives the keys of Spring and Quarkus caches an identity that is the same in every process. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.key;
