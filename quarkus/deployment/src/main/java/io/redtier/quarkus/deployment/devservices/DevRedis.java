package io.redtier.quarkus.deployment.devservices;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testkit.redis.MemoryRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final List<Path> files;
    private final Map<String, MemoryRedis> servers = new ConcurrentHashMap<>();
    private final ScheduledExecutorService follower = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "redtier-dev-policies");
        thread.setDaemon(true);
        return thread;
    });
    private Path directory;
    private byte[] last;
    private long generation;

    /** @param files where the policies may be; the first that exists counts */
    DevRedis(List<Path> files) {
        this.files = files;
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
            LOG.infof("started an in-memory Redis with the policies from %s", DevPolicies.FILE);
        } else {
            LOG.infof("this application has no policies yet; define them in src/main/resources/%s", DevPolicies.FILE);
        }
        var unused = follower.scheduleWithFixedDelay(this::follow, 1, 1, TimeUnit.SECONDS);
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
        Optional<Path> file = files.stream().filter(Files::isRegularFile).findFirst();
        if (file.isEmpty() || follower.isShutdown()) {
            return;
        }
        try {
            byte[] written = Files.readAllBytes(file.get());
            if (!Arrays.equals(written, last)) {
                last = written;
                publish(DevPolicies.document(written, generation + 1, this::address));
            }
        } catch (IOException | RuntimeException e) {
            // Unchecked exceptions, too: the next change must be seen.
            LOG.warnf("cannot load the policies from %s: %s", file.get(), e.getMessage());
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
