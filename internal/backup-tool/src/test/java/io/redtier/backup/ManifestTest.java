package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            null                                              | formatVersion is missing
            {"tool": "other"}                                 | formatVersion is missing
            {"shards": []}                                    | formatVersion is missing
            {"formatVersion": 1}                              | shards is missing or incomplete
            {"formatVersion": 1, "shards": [{"file": "a"}]}   | shards is missing or incomplete
            {"formatVersion": 1, "shards": [{"sha256": "a"}]} | shards is missing or incomplete
            {"formatVersion": 1, "shards": [                  | error in line 1
            ["dump.rdb"]                                      | error in line 1
            """)
    void rejectsACorruptOrForeignFileWithARemedy(String json, String problem) {
        assertThatIOException()
                .isThrownBy(() -> read(json))
                .withMessage("shop/backup.json is corrupt or was not written by Redtier (" + problem + "); restore"
                        + " another backup, or move plain RDB files to a directory without a backup.json");
    }

    @Test
    void recognizesALaterFormatWithoutShards() {
        assertThatIOException()
                .isThrownBy(() -> read("{\"formatVersion\": 2}"))
                .withMessageStartingWith("shop was written by a later version of Redtier (format 2)");
    }

    private static void read(String json) throws IOException {
        Manifest.read(new OneFileStorage(json.getBytes(StandardCharsets.UTF_8)), "shop");
    }
}
