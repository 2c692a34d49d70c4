package io.redtier.runtime.json;

import java.io.IOException;

/** Says that a value would come back altered from a cache. The message names types and properties, never data. */
public final class NotWholeException extends IOException {
    /**
     * Creates one for a part of a value.
     *
     * @param path    from the value to the part, such as {@code .lines[].price}; empty for the value itself
     * @param problem what is wrong with the part, and the remedy
     */
    public NotWholeException(Class<?> type, String path, String problem) {
        super(type.getName() + path + " " + problem);
    }
}
