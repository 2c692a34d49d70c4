package io.redtier.operator.connection;

import io.redtier.crds.rediscluster.AccessSpec;

/**
 * The ExternalRedis on whose behalf the operator connects to an address that a user has chosen.
 *
 * @param access the other namespaces that may use the ExternalRedis; null for none
 */
public record Requester(String namespace, AccessSpec access) {}
