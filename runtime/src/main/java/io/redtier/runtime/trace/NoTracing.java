package io.redtier.runtime.trace;

/** Implements {@link Tracing#NONE}. */
enum NoTracing implements Tracing, TraceSpan {
    INSTANCE;

    @Override
    public TraceSpan current() {
        return this;
    }

    @Override
    public TraceSpan remote(String traceParent) {
        return this;
    }

    @Override
    public TraceSpan startJob(String queue, String traceParent) {
        return this;
    }

    @Override
    public Scope enter() {
        return Scope.NONE;
    }

    @Override
    public boolean isSampled() {
        return false;
    }

    @Override
    public TraceSpan child(Operation operation, String target) {
        return this;
    }
}
