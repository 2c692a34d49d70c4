/** Serializes the values of Spring and Quarkus caches that JSON cannot hold, with JBoss Marshalling. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.graph;
