package io.redtier.sidecar.check;

/** A gateway's call lacks something that its wiring must provide. A client's request cannot cause this. */
public final class InvalidCallException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param problem what is wrong with the call, without the remedy */
    public InvalidCallException(String problem) {
        super(problem + "; apply the output of kubectl redtier gateway", null, false, false);
    }
}
