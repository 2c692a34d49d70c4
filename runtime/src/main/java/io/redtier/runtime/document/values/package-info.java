/** The syntax and the bounds of the values in a policy document: names, durations, sizes and rates. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.document.values;
