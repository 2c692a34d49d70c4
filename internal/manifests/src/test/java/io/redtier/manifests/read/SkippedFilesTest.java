package io.redtier.manifests.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedFilesTest {

    @Test
    void aNumberSignInJsonIsNotAComment(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("comment.yaml"), "a: b # apiVersion: redtier.io/v1");
        Path json = Files.writeString(
                directory.resolve("list.json"),
                "{\"items\":[{\"data\":{\"chat\":\"#shop\"}},{\"apiVersion\":\"redtier.io/v1\"}]}");

        assertThat(SkippedFiles.find(List.of(directory), List.of(), path -> false))
                .extracting(Finding::file)
                .containsExactly(json.toString());
    }
}
