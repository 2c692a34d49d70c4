package io.redtier.sample.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the tests of the page's scripts that need no browser. */
class PageScriptsTest {
    @Test
    void theScriptsPassTheirTests() throws IOException, InterruptedException {
        Programs.assumeInstalled(
                Pattern.compile(File.pathSeparator)
                        .splitAsStream(System.getenv("PATH"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "node"))),
                "no node on PATH");
        Process node = new ProcessBuilder("node", "--test", "src/test/js/page.test.mjs")
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        assertThat(node.waitFor()).as("%s", output).isZero();
    }
}
