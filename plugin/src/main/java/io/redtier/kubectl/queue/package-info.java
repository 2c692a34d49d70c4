/** Jobs as Redis stores them. */
@NullMarked
package io.redtier.kubectl.queue;

import org.jspecify.annotations.NullMarked;
