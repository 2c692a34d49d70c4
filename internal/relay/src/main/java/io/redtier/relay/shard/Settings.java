package io.redtier.relay.shard;

import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.source.Connector;

/**
 * The configuration of one shard. Immutable.
 *
 * @param connector the same instance for as long as {@code config.source()} does not change
 */
public record Settings(RelayConfig config, RelayConfig.Shard shard, Connector connector) {}
