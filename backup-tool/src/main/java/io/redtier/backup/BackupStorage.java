package io.redtier.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;

/** Where backups are kept. Thread-safe. */
interface BackupStorage {

    /** Writes the content of a file. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Stores a file, in place of any earlier one; not at all if {@code content} fails. */
    void write(String path, Content content) throws IOException;

    InputStream read(String path) throws IOException;

    /** Deletes a folder with all that is in it; one that is not there is no mistake. */
    void delete(String folder) throws IOException;

    /** Aborts the unfinished uploads below a directory that started before a given time. A failure is only logged. */
    default void abortUploads(String directory, Instant startedBefore) {}
}
