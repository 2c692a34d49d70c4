package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.backup.BackupStorage.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RdbSelectionTest {

    @Test
    void selectsAFileADirectoryOrAnExportOnAVolume(@TempDir Path volume) throws IOException {
        assertSelections(new DirectoryStorage(volume));
    }

    static void assertSelections(BackupStorage storage) throws IOException {
        String odd = "old/a b+c%20 $(x) 'y';*.RDB";
        for (String path : List.of(
                "export-0002.rdb",
                "export-0001.rdb",
                "export-2-0001.rdb",
                "old/dump.rdb",
                odd,
                "old/._dump.rdb",
                "old/temp-17.rdb",
                "old/snapshot",
                "old/appendonlydir/appendonly.aof.1.base.rdb",
                "unfinished/shard-0.rdb.gz")) {
            storage.write(path, out -> out.write(path.getBytes(StandardCharsets.UTF_8)));
        }
        assertThat(selected(storage, "export")).containsExactly("export-0001.rdb", "export-0002.rdb");
        assertThat(selected(storage, ".")).containsExactly("export-0001.rdb", "export-0002.rdb", "export-2-0001.rdb");
        assertThat(selected(storage, "old")).containsExactly(odd, "old/dump.rdb");
        assertThat(selected(storage, BackupConfig.normalized("./old/"))).containsExactly(odd, "old/dump.rdb");
        assertThat(selected(storage, odd)).containsExactly(odd);
        assertThat(selected(storage, "old/snapshot")).containsExactly("old/snapshot");
        assertThat(selected(storage, "unfinished")).isEmpty();
        assertThat(selected(storage, "exp")).isEmpty();
        assertThat(selected(storage, "no/such/directory")).isEmpty();
    }

    /** Returns the content of the files, which is their path. */
    private static List<String> selected(BackupStorage storage, String path) throws IOException {
        assertThat(Manifest.find(storage, path)).isEmpty();
        List<String> contents = new ArrayList<>();
        for (StoredFile file : RdbSelection.of(storage, path).files()) {
            try (InputStream in = file.opener().open()) {
                byte[] bytes = in.readAllBytes();
                assertThat(file.bytes()).isEqualTo(bytes.length);
                contents.add(new String(bytes, StandardCharsets.UTF_8));
            }
        }
        return contents;
    }
}
