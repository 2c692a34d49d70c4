package io.redtier.runtime.method;

/** The cause of an invalid tag or TTL if the named value has a final type, so that no subclass can make it valid. */
public final class FinalTypeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    FinalTypeException(IllegalArgumentException invalid) {
        super(invalid.getMessage(), invalid);
    }
}
