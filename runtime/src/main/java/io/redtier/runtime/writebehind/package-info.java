/**
 * Write-behind: changes of caches that are written to their origin later. Internal; the API is {@link
 * io.redtier.runtime.WriteBehind}.
 */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.writebehind;
