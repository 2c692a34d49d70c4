/** Connects the library to the application's class loader and context propagation. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.spring.context;
