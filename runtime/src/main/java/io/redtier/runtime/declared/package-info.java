/** Turns policies that an application declares in its own properties into a policy document. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.declared;
