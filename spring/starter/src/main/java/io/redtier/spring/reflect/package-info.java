/** Finds the declarations behind the methods of proxies. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.spring.reflect;
