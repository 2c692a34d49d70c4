package io.redtier.runtime.json;

import java.io.IOException;

/** Writes and reads one type with one mapper of Jackson 2 or 3. Failures are exceptions of Jackson 2. Thread-safe. */
interface JsonBinding {
    /** Returns the JSON of a value; with {@code zones}, its dates are ISO 8601 strings with their zone. */
    byte[] write(Object value, boolean zones) throws IOException;

    /** Returns the value of JSON; if {@code lenient}, properties that the type lacks are skipped. */
    Object read(byte[] json, boolean lenient) throws IOException;
}
