package io.redtier.testredis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The shell and the tools with which a test runs the pod scripts. */
public enum ImageTools {
    /** This system's programs, as in the Debian images. */
    SYSTEM,
    /** BusyBox, as in the Alpine images, with only the {@link #REQUIRED} tools. */
    BUSYBOX;

    /** The tools that docs/versions.md requires of an image. */
    public static final List<String> REQUIRED = List.of(
            ("awk cat cp cut date df dirname echo find grep head ln ls mkdir mkfifo mv od rm sed seq sh sha256sum sleep sort stat"
                            + " sync tail timeout touch tr uname wc xargs")
                    .split(" "));

    private static volatile ImageTools selected = SYSTEM;
    private static Path links;

    /** Selects BusyBox for a class and its nested classes, including their {@code @BeforeAll} methods. */
    public static final class WithBusyBox implements BeforeAllCallback, AfterAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            selected = BUSYBOX;
        }

        @Override
        public void afterAll(ExtensionContext context) {
            if (!context.getRequiredTestClass().isMemberClass()) {
                selected = SYSTEM;
            }
        }
    }

    /** Returns the tools of the running test. */
    public static ImageTools selected() {
        return selected;
    }

    public String shell() {
        return this == SYSTEM ? "/bin/sh" : links().resolve("sh").toString();
    }

    /** Returns a {@code PATH} with these tools, and with the Redis programs of {@code path}. */
    public String path(String path) {
        if (this == SYSTEM) {
            return path;
        }
        Stream<String> servers = Stream.of(path.split(":")).filter(entry -> !Files.exists(Path.of(entry, "cat")));
        return Stream.concat(servers, Stream.of(links().toString())).collect(Collectors.joining(":"));
    }

    private static synchronized Path links() {
        if (links == null) {
            Optional<Path> busybox = find("busybox");
            Programs.assumeInstalled(busybox.isPresent(), "not on PATH: busybox; ./redtier test provides all programs");
            try {
                Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "busybox");
                for (String tool : REQUIRED) {
                    Files.createSymbolicLink(directory.resolve(tool), busybox.orElseThrow());
                }
                for (Path program : Stream.of("redis-server", "redis-cli")
                        .flatMap(name -> find(name).stream())
                        .toList()) {
                    Files.createSymbolicLink(directory.resolve(program.getFileName()), program);
                }
                links = directory;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return links;
    }

    private static Optional<Path> find(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
