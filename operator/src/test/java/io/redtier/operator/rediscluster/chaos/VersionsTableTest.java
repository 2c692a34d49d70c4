package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

class VersionsTableTest {

    private static final Path DOCUMENT = Path.of("../dev/test-results.md");

    @Test
    void eachServerHasALineForEachModeAndTheLastRunCounts() {
        Result lost = result(2);
        Result well = result(0);
        String document = VersionsTable.insert(
                "before\n" + VersionsTable.BEGIN + "\nold\n" + VersionsTable.END + "\nafter\n",
                List.of(
                        VersionsTable.Line.of(ServerLine.VALKEY_9_1, "9.1.2", Mode.Sentinel, well, well, lost),
                        VersionsTable.Line.of(ServerLine.REDIS_7_0, "7.0.15", Mode.Standalone, null, null, lost),
                        VersionsTable.Line.of(ServerLine.VALKEY_9_1, "9.1.2", Mode.Sentinel, well, well, well)));

        assertThat(document).startsWith("before\n").endsWith("\nafter\n").doesNotContain("old");
        assertThat(document.lines().filter(line -> line.startsWith("| Redis") || line.startsWith("| Valkey")))
                .containsExactly(
                        "| Redis 7.0.15 | Standalone |  |  | 100 | 2 | 3 |",
                        "| Valkey 9.1.2 | Sentinel | from Valkey 8.0: 1.2 s | 1.2 s | 300 | 0 | 9 |");
    }

    /** What ./redtier test --versions ends with. */
    @Test
    @EnabledIfSystemProperty(named = "versions.update", matches = ".*")
    void update() throws IOException {
        List<VersionsTable.Line> lines = new ArrayList<>();
        for (String line : Files.readAllLines(VersionsIT.RESULTS)) {
            lines.add(new ObjectMapper().readValue(line, VersionsTable.Line.class));
        }
        Files.writeString(DOCUMENT, VersionsTable.insert(Files.readString(DOCUMENT), lines));
    }

    private static Result result(int lost) {
        return new Result(Mode.Sentinel, Fault.PrimaryKilled, "9.1.2", 100, lost, 50, 0, 3, 1234, 9876);
    }
}
