/** The replication links of one shard, and the guard that protects their copy. */
package io.redtier.relay.shard;
