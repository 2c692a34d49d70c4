/** The library in applications on Quarkus. Applications use it through the types of {@code io.redtier.runtime}. */
package io.redtier.quarkus;
