package io.redtier.devcluster.kubelet;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The images this node knows: those of the given files, then the built-in ones for Redis and Valkey where their programs are
 * installed. Immutable.
 */
public final class ImageTable {
    private static final String DEFAULT_REGISTRY = "docker.io/";
    private static final String DEFAULT_LIBRARY = "library/";

    /** The environment variable with a directory whose {@code bin} replaces the installed Redis in the built-in image. */
    static final String REDIS_DIRECTORY = "DEVCLUSTER_REDIS";

    private static final String REDIS_MOUNT = "/opt/redis";

    private final List<Image> images;

    private ImageTable(List<Image> images) {
        this.images = List.copyOf(images);
    }

    /**
     * Reads image tables; earlier entries win over later ones and over the built-in ones.
     *
     * @param files JSON lists of {@link Image}; none is fine
     * @throws IllegalArgumentException when a file can't be read or is not an image table; the message names the file
     */
    public static ImageTable load(List<Path> files) {
        return load(files, System.getenv());
    }

    static ImageTable load(List<Path> files, Map<String, String> environment) {
        List<Image> images = new ArrayList<>();
        for (Path file : files) {
            images.addAll(read(file));
        }
        String redis = environment.getOrDefault(REDIS_DIRECTORY, "");
        if (!redis.isEmpty()) {
            images.add(redisImage(Path.of(redis).toAbsolutePath().normalize()));
        } else if (isInstalled("redis-server")) {
            images.add(serverImage("redis", "redis-server", List.of(), Map.of()));
        }
        if (isInstalled("valkey-server")) {
            images.add(serverImage("valkey/valkey", "valkey-server", List.of(), Map.of()));
        }
        return new ImageTable(images);
    }

    private static List<Image> read(Path file) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            return new ObjectMapper()
                    .readValue(Files.readString(file), new TypeReference<List<Image>>() {}).stream()
                            .map(image -> image.relativeTo(folder))
                            .toList();
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "images file " + file + ": not a JSON list of images: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException("images file " + file + ": cannot be read (" + e + ")", e);
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of("/usr/bin", "/usr/local/bin", "/usr/sbin")
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    private static Image redisImage(Path directory) {
        if (!Files.isExecutable(directory.resolve("bin/redis-server"))) {
            throw new IllegalArgumentException("%s is %s, which has no executable bin/redis-server; correct or unset it"
                    .formatted(REDIS_DIRECTORY, directory));
        }
        return serverImage(
                "redis",
                "redis-server",
                List.of(new Image.Bind(directory, REDIS_MOUNT)),
                Map.of("PATH", REDIS_MOUNT + "/bin:" + ContainerFactory.PATH));
    }

    /** Acts as the official image's entrypoint: options alone mean the server, anything else is a command. */
    private static Image serverImage(String name, String program, List<Image.Bind> binds, Map<String, String> more) {
        String script = """
                case "${1:-}" in
                  ''|-*) set -- %1$s --bind "$REDTIER_BIND" --protected-mode no "$@" ;;
                  *.conf) set -- %1$s "$@" ;;
                esac
                exec "$@"
                """.formatted(program);
        Map<String, String> env = new HashMap<>(more);
        env.put("REDTIER_BIND", "${podIP}");
        return new Image(name + ":*", binds, List.of("/bin/sh", "-c", script, "entrypoint"), List.of(), env, 999);
    }

    /**
     * Finds what an image name stands for.
     *
     * @param name as a pod spec gives it; the default registry and the tag {@code latest} may be left out, a digest is ignored
     */
    public Optional<Image> find(String name) {
        String normalized = normalize(name);
        return images.stream().filter(image -> image.matches(normalized)).findFirst();
    }

    private static String normalize(String name) {
        String plain = name.startsWith(DEFAULT_REGISTRY) ? name.substring(DEFAULT_REGISTRY.length()) : name;
        plain = plain.startsWith(DEFAULT_LIBRARY) ? plain.substring(DEFAULT_LIBRARY.length()) : plain;
        int digest = plain.indexOf('@');
        plain = digest < 0 ? plain : plain.substring(0, digest);
        return plain.indexOf(':', plain.lastIndexOf('/') + 1) < 0 ? plain + ":latest" : plain;
    }

    /** All known image patterns, in the order in which they are tried. */
    public List<String> known() {
        return images.stream().map(Image::image).toList();
    }

    /** Whether a hostPath volume may show this path: only what the table binds anyway, and below. */
    boolean allowsHostPath(Path path) {
        Path wanted = path.normalize();
        return images.stream().flatMap(image -> image.binds().stream()).anyMatch(b -> wanted.startsWith(b.hostPath()));
    }
}
