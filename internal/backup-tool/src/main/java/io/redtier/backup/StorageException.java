package io.redtier.backup;

import java.io.IOException;

/** The place of backups can't be used; says what to do about it. */
final class StorageException extends IOException {
    private static final long serialVersionUID = 1;

    StorageException(String message, Throwable cause) {
        super(message, cause);
    }
}
