/** Lists who uses the memory of Redis, from the statuses that the user may read. */
package io.redtier.kubectl.top;
