package io.redtier.quarkus.http;

import io.redtier.runtime.LockNotAcquiredException;

/** Answers 409 if another owner holds a lock. */
public class LockNotAcquiredMapper extends ProblemMapper<LockNotAcquiredException> {}
