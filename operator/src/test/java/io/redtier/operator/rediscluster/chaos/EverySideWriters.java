package io.redtier.operator.rediscluster.chaos;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Clients that write to every Redis pod directly, whatever its role, and so to every side of a partition. Without sharding, one
 * more client writes through the Service.
 */
final class EverySideWriters implements AutoCloseable {

    /** Hash tags of the slots 3300, 7365 and 15495, one in each third of a Redis Cluster. */
    static final List<String> TAGS = List.of("{b}", "{c}", "{a}");

    private static final String SERVICE = "service";
    private static final int TIMEOUT_MILLIS = 2000;
    private static final int WAIT_MILLIS = 300;
    private static final int PAUSE_MILLIS = 60;

    /**
     * An acknowledged write.
     *
     * @param process the run ID of the Redis process that acknowledged the write
     * @param sentAt from {@link System#nanoTime}
     * @param confirmed whether all replicas confirmed the write
     */
    record Write(String key, String pod, String process, long sentAt, boolean confirmed) {}

    private final ClusterUnderTest shop;
    private final AccidentSetup setup;
    private final IntSupplier requestedReplicas;
    private final String password;
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> lastSuccess = new ConcurrentHashMap<>();
    private final Map<String, String> lastErrors = new ConcurrentHashMap<>();
    private final Set<String> padded = ConcurrentHashMap.newKeySet();
    private final AtomicLong numbers = new AtomicLong();
    private final List<Client> clients;
    private final ScheduledExecutorService threads;

    EverySideWriters(ClusterUnderTest shop, AccidentSetup setup, IntSupplier requestedReplicas) {
        this.shop = shop;
        this.setup = setup;
        this.requestedReplicas = requestedReplicas;
        this.password = shop.administratorPassword();
        int mostPods = setup.shards() * (setup.mode().replicas() + 2);
        this.clients = IntStream.range(setup.mode() == Mode.Cluster ? 0 : -1, mostPods)
                .mapToObj(ordinal -> ordinal < 0
                        ? new Client(SERVICE, this::serviceAddress)
                        : new Client("shop-" + ordinal, () -> podAddress("shop-" + ordinal)))
                .toList();
        TAGS.forEach(tag -> lastSuccess.put(tag, System.nanoTime()));
        this.threads = Executors.newScheduledThreadPool(clients.size());
        clients.forEach(client -> {
            var unused = threads.scheduleWithFixedDelay(client::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        });
    }

    List<Write> acknowledged() {
        return List.copyOf(writes);
    }

    /** Returns the time since which an app could not write to some part of the keys. */
    long failingSince() {
        return lastSuccess.values().stream().min(Long::compare).orElseThrow();
    }

    /** Returns the last error of each client, with its time. */
    Map<String, String> lastErrors() {
        return Map.copyOf(lastErrors);
    }

    Jedis connect(String address) {
        return new Jedis(
                new HostAndPort(address, 6379),
                DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .password(password)
                        .build());
    }

    static String runId(Jedis jedis) {
        return jedis.info("server")
                .lines()
                .filter(line -> line.startsWith("run_id:"))
                .findFirst()
                .orElseThrow();
    }

    private Optional<String> serviceAddress() {
        return Optional.ofNullable(shop.client()
                        .services()
                        .inNamespace(shop.namespace())
                        .withName("shop")
                        .get())
                .map(service -> service.getSpec().getClusterIP());
    }

    private Optional<String> podAddress(String name) {
        return shop.pods(Labels.REDIS).stream()
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .findFirst()
                .map(Pod::getStatus)
                .map(status -> status.getPodIP());
    }

    /** During a scale-in, the pods that are still there count too. */
    private int allReplicas() {
        return Math.max(requestedReplicas.getAsInt(), (shop.pods(Labels.REDIS).size() - 1) / setup.shards());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(Client::disconnect);
    }

    private final class Client {
        private final String name;
        private final Supplier<Optional<String>> address;
        private Jedis jedis;
        private String process;
        private int turn;

        Client(String name, Supplier<Optional<String>> address) {
            this.name = name;
            this.address = address;
        }

        synchronized void write() {
            try {
                if (jedis == null) {
                    jedis = address.get().map(EverySideWriters.this::connect).orElse(null);
                    if (jedis == null) {
                        return;
                    }
                    process = runId(jedis);
                }
                write(TAGS.get(turn++ % TAGS.size()));
            } catch (JedisDataException e) {
                lastErrors.put(name, Instant.now() + " " + e.getMessage());
                // An app reconnects, so that the Service can send it to another pod.
                if (name.equals(SERVICE) || process == null) {
                    disconnect();
                }
            } catch (RuntimeException e) {
                lastErrors.put(name, Instant.now() + " " + e);
                disconnect();
            }
        }

        private void write(String tag) {
            if (setup.large() && !padded.contains(tag)) {
                AccidentKeys.pad(jedis, tag, setup.paddingPerTag());
                padded.add(tag);
            }
            long number = numbers.incrementAndGet();
            long sentAt = System.nanoTime();
            int replicas = allReplicas();
            setup.keys().write(jedis, tag, number);
            if (name.equals(SERVICE) || setup.mode() == Mode.Cluster) {
                lastSuccess.put(tag, System.nanoTime());
            }
            boolean confirmed = false;
            try {
                confirmed = replicas == 0 || jedis.waitReplicas(replicas, WAIT_MILLIS) >= replicas;
            } finally {
                writes.add(new Write(tag + number, name, process, sentAt, confirmed));
            }
        }

        synchronized void disconnect() {
            Jedis open = jedis;
            jedis = null;
            process = null;
            if (open != null) {
                try {
                    open.close();
                } catch (JedisException e) {
                    // The server has closed the connection already.
                }
            }
        }
    }
}
