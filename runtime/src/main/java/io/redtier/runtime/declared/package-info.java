/** Turns policies that an application declares in its own properties into a policy document. Internal. */
package io.redtier.runtime.declared;
