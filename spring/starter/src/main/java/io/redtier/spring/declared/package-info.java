/** Reads the policies that an application declares in its properties. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.spring.declared;
