package io.redtier.compiler.requests;

/** A request to the operator, as the value of an annotation. */
public interface Request {

    /** Returns the value of the annotation. */
    String format();

    /** Returns whether an annotation with this value has the same effect as this request. */
    default boolean isEquivalentTo(String value) {
        return format().equals(value);
    }
}
