package io.redtier.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;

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

    /** Opens a file for reading. */
    @FunctionalInterface
    interface Opener {
        InputStream open() throws IOException;
    }

    /** A file in a directory. */
    record StoredFile(String name, long bytes, Opener opener) {

        /** Returns the name for messages. */
        String label() {
            return name.replaceAll("\\p{C}", "?");
        }
    }

    /**
     * Lists the files directly in a directory; none if there is no such directory.
     *
     * @param directory empty for the root
     * @param start what their names begin with
     */
    List<StoredFile> list(String directory, String start) throws IOException;

    /** Deletes a folder with all that is in it; one that is not there is no mistake. */
    void delete(String folder) throws IOException;

    /** Aborts the unfinished uploads below a directory that started before a given time. A failure is only logged. */
    default void abortUploads(String directory, Instant startedBefore) {}
}
