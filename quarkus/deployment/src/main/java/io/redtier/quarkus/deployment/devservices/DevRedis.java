package io.redtier.quarkus.deployment.devservices;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testkit.redis.MemoryRedis;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Redis servers in memory, and a folder with the application's policies for them as a pod has it mounted. Follows changes of the
 * application's file while it runs.
 */
final class DevRedis implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(DevRedis.class);

    private final Map<String, MemoryRedis> servers = new ConcurrentHashMap<>();
    private final ScheduledExecutorService follower = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "redtier-dev-policies");
        thread.setDaemon(true);
        return thread;
    });
    private DevSource source;
    private Path directory;
    private Map<String, ByteBuffer> last = Map.of();
    private String lastProblem;
    private long generation;

    DevRedis(DevSource source) {
        this.source = source;
    }

    void start() {
        try {
            directory = Files.createTempDirectory("redtier-dev");
            Files.createDirectories(policies());
            Files.createDirectories(binding());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        follow();
        if (generation > 0) {
            LOG.infof("started an in-memory Redis with the policies from %s", String.join(", ", last.keySet()));
        } else if (lastProblem == null) {
            LOG.infof("this application has no policies yet; define them in src/main/resources/%s", DevPolicies.FILE);
        }
        var unused = follower.scheduleWithFixedDelay(this::follow, 1, 1, TimeUnit.SECONDS);
    }

    /** Follows another source from now on. Dev mode keeps this Redis when the application's settings change. */
    synchronized void use(DevSource next) {
        if (!next.equals(source)) {
            source = next;
            last = Map.of();
        }
        follow();
    }

    /** Returns why the present Kubernetes manifests are not in effect; empty if they are, or if there are none. */
    synchronized Optional<String> manifestProblem() {
        return Optional.ofNullable(lastProblem).filter(problem -> source.hasManifests());
    }

    private Path policies() {
        return directory.resolve("policy");
    }

    private Path binding() {
        return directory.resolve("binding");
    }

    String policyDirectory() {
        return policies().toString();
    }

    String bindingDirectory() {
        return binding().toString();
    }

    /** Publishes the policies if they have changed; wrong ones leave the former in force. */
    private synchronized void follow() {
        if (follower.isShutdown()) {
            return;
        }
        try {
            Map<String, byte[]> files = source.read();
            Map<String, ByteBuffer> contents = new TreeMap<>();
            files.forEach((name, content) -> contents.put(name, ByteBuffer.wrap(content)));
            if (!files.isEmpty() && !contents.equals(last)) {
                last = contents;
                lastProblem = null;
                publish(DevPolicies.document(source.policies(files), generation + 1, this::address));
            }
        } catch (IOException | RuntimeException e) {
            // Unchecked exceptions, too: the next change must be seen.
            String problem = "cannot load the policies from " + source.describe() + ": " + e.getMessage();
            if (!problem.equals(lastProblem)) {
                LOG.warn(problem);
            }
            lastProblem = problem;
            if (e instanceof FileNotFoundException) {
                // The files may return with the same contents.
                last = Map.of();
            }
        }
    }

    private String address(String cluster) {
        return servers.computeIfAbsent(cluster, name -> new MemoryRedis(Clock.systemUTC()))
                .address();
    }

    /** At once, so that nobody reads half of it. */
    private void publish(PolicyDocument document) throws IOException {
        Path next = Files.write(directory.resolve("next"), PolicyDocuments.write(document));
        Files.move(next, policies().resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
        generation++;
    }

    @Override
    public synchronized void close() {
        follower.shutdownNow();
        servers.values().forEach(MemoryRedis::close);
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
