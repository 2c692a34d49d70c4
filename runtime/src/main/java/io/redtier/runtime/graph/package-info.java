/** Serializes the values of Spring and Quarkus caches that JSON cannot hold, with JBoss Marshalling. Internal. */
package io.redtier.runtime.graph;
