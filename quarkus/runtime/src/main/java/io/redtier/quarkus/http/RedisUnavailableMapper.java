package io.redtier.quarkus.http;

import io.redtier.runtime.RedisUnavailableException;

/** Answers 503 during a Redis outage. */
public class RedisUnavailableMapper extends ProblemMapper<RedisUnavailableException> {}
