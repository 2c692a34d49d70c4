/** Stores snapshots of Redis nodes, and gives them back: the pods of backups and of restoring run this. */
package io.redtier.backup;
