package io.redtier.sidecar.transparency;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.transparency.RealServer.Product;
import io.redtier.testredis.Programs;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same POSTs to real servers, directly and through a sidecar, in bursts whose pauses meet the server's idle timeout. All
 * runs are concurrent, and each has its own server.
 */
@Slow
class RealServerBurstsIT {
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @TempDir
    Path directory;

    private record Outcome(Map<String, String> failures, List<String> repeats) {
        @Override
        public String toString() {
            return failures.size() + " failures " + new HashSet<>(failures.values()) + " and " + repeats.size()
                    + " repeats";
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        threads.shutdownNow();
        threads.awaitTermination(1, TimeUnit.MINUTES);
    }

    @TestFactory
    List<DynamicTest> theSidecarAddsNoFailureAndNoRepeat() {
        return Stream.of(Product.values()).map(this::start).toList();
    }

    private DynamicTest start(Product product) {
        if (!product.isInstalled()) {
            String reason = "no " + product.program + " here; ./redtier test RealServerBurstsIT provides it";
            return DynamicTest.dynamicTest(product.name(), () -> Programs.assumeInstalled(false, reason));
        }
        Future<Outcome> directRun = threads.submit(() -> run(product, false));
        Future<Outcome> proxiedRun = threads.submit(() -> run(product, true));
        return DynamicTest.dynamicTest(product.name(), () -> {
            Outcome direct = directRun.get(20, TimeUnit.MINUTES);
            Outcome proxied = proxiedRun.get(20, TimeUnit.MINUTES);
            String summary = product + ": directly " + direct + ", through the sidecar " + proxied;
            System.out.println(summary);
            // A server that rejects the POSTs would excuse every failure.
            assertThat(direct.failures.size()).as(summary).isLessThan(BurstClient.POSTS / 2);
            assertThat(proxied.failures.keySet()).as(summary).isSubsetOf(direct.failures.keySet());
            assertThat(proxied.repeats).as(summary).isSubsetOf(direct.repeats);
        });
    }

    private Outcome run(Product product, boolean proxied) throws Exception {
        Path home = Files.createDirectory(directory.resolve(product + (proxied ? "-proxied" : "-direct")));
        try (RealServer server = new RealServer(product, home);
                ProxyProcess sidecar = proxied ? new ProxyProcess(home, server.port, product.h2c) : null) {
            server.awaitStart();
            Map<String, String> failures = BurstClient.send(product, proxied ? sidecar.port : server.port);
            List<String> answered = IntStream.rangeClosed(1, BurstClient.POSTS)
                    .mapToObj(Integer::toString)
                    .filter(id -> !failures.containsKey(id))
                    .toList();
            // nginx records a request after its response.
            Waits.eventually("each answered POST is in " + home)
                    .until(() -> new HashSet<>(server.processed()).containsAll(answered));
            Set<String> seen = new HashSet<>();
            return new Outcome(
                    failures,
                    server.processed().stream().filter(id -> !seen.add(id)).toList());
        }
    }
}
