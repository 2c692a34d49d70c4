package io.redtier.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** A storage in memory that has the same file at every path. */
final class OneFileStorage implements BackupStorage {
    private byte[] file;

    OneFileStorage(byte[] file) {
        this.file = file;
    }

    @Override
    public void write(String path, Content content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        content.writeTo(out);
        file = out.toByteArray();
    }

    @Override
    public InputStream read(String path) {
        return new ByteArrayInputStream(file);
    }

    @Override
    public List<StoredFile> list(String directory, String start) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void delete(String folder) {
        throw new UnsupportedOperationException();
    }
}
