package io.redtier.benchmarks.operator;

import java.util.List;

/** Many custom resources, numbered from 0. */
public interface Population {
    /** Their kinds. */
    List<String> kinds();

    /** Makes what so many of them need and is not there yet, and waits until it serves. */
    void prepare(int size) throws Exception;

    /** Makes those from one number to before another. */
    void create(int from, int to) throws Exception;

    /** For how long after a start the operator looks at them more often than at rest. */
    default int settlingSeconds() {
        return 0;
    }

    /** Whether so many are all in one document, which each change writes anew. */
    default boolean shareDocument(int size) {
        return false;
    }

    /** Changes the spec of one; {@code value} is from 1000 on, and another than before. */
    void change(int number, int value);
}
