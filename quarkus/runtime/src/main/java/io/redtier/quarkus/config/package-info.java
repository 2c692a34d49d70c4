/**
 * The application's properties for caches, and for policies without an operator. Editors complete them from the mappings of
 * this package. The library reads and validates the policies, in the same way as for Spring Boot.
 */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.config;
