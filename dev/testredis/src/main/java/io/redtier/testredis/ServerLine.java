package io.redtier.testredis;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lines of servers that are supported, see docs/versions.md. All but the one of this machine are what
 * dev/cli/servers.sh has fetched.
 */
public enum ServerLine {
    REDIS_7_0("redis-7.0", "redis:7.0"),
    VALKEY_8_0("valkey-8.0", "valkey/valkey:8.0"),
    REDIS_8_0("redis-8.0", "redis:8.0"),
    REDIS_8_8("redis-8.8", "redis:8.8"),
    VALKEY_9_1("valkey-9.1", "valkey/valkey:9.1");

    private static final Path FETCHED = Path.of(
                    Optional.ofNullable(System.getenv("REDTIER_STATE")).orElseGet(ServerLine::defaultState),
                    "tools",
                    "servers")
            .toAbsolutePath()
            .normalize();

    private final String directory;
    private final String image;

    ServerLine(String directory, String image) {
        this.directory = directory;
        this.image = image;
    }

    /** Returns the latest tested line of each product, which the examples of the manual use. */
    public static Stream<ServerLine> recommended() {
        return Stream.of(REDIS_8_8, VALKEY_9_1);
    }

    /** Returns the servers on which a test repeats what it does on Redis 7.0. Only the long runs include Redis 8.0. */
    public static Stream<ServerLine> others() {
        return Stream.of(values()).filter(server -> server != REDIS_7_0 && (server != REDIS_8_0 || Tier.isFull()));
    }

    /** The line from which people come to this one. */
    public Optional<ServerLine> before() {
        return switch (this) {
            case REDIS_7_0 -> Optional.empty();
            case VALKEY_8_0, REDIS_8_0 -> Optional.of(REDIS_7_0);
            case REDIS_8_8 -> Optional.of(REDIS_8_0);
            case VALKEY_9_1 -> Optional.of(VALKEY_8_0);
        };
    }

    /** The image table of those that were fetched, for an embedded Kubernetes. */
    public static Optional<Path> images() {
        return Optional.of(FETCHED.resolve("images.json")).filter(Files::exists);
    }

    /** A module for the Redis of this machine, which may not be there. */
    public static Path searchModule() {
        return FETCHED.resolve("modules/redisearch.so");
    }

    public boolean isHere() {
        return this == REDIS_7_0 || Files.exists(programs().resolve("redis-server"));
    }

    /** Skips the test if this server is not installed, with the reason that dev/cli/servers.sh has recorded. */
    public void assumeHere() {
        assumeTrue(isHere(), () -> "no " + directory + " here; " + whyMissing());
    }

    private String whyMissing() {
        try {
            return Files.readString(FETCHED.resolve(directory + ".missing")).strip();
        } catch (IOException e) {
            return "./redtier test --versions downloads it";
        }
    }

    /** What starts it. */
    public String program() {
        return this == REDIS_7_0
                ? "redis-server"
                : programs().resolve("redis-server").toString();
    }

    /** A PATH on which its programs are found first, by the names that the official images give them. */
    public String path() {
        String path = System.getenv("PATH");
        return this == REDIS_7_0 ? path : programs() + File.pathSeparator + path;
    }

    /** Tests run in their module's directory, which is one or two levels below the root. */
    private static String defaultState() {
        return Files.exists(Path.of("../mvnw")) ? "../.redtier" : "../../.redtier";
    }

    private Path programs() {
        return FETCHED.resolve(directory).resolve("bin");
    }

    public String image() {
        return image;
    }

    /** Returns the fields of a spec that choose this server by name. */
    public String spec() {
        return "server: " + (directory.startsWith("valkey") ? "Valkey" : "Redis") + "\nversion: \"" + version() + "\"";
    }

    /** As {@code 9.1}. */
    public String version() {
        return directory.substring(directory.indexOf('-') + 1);
    }

    /** As people write it: {@code Valkey 9.1}. */
    @Override
    public String toString() {
        return (directory.startsWith("valkey") ? "Valkey " : "Redis ") + version();
    }
}
