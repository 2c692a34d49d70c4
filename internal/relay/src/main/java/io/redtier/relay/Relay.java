package io.redtier.relay;

import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayConfig.Shard;
import io.redtier.relay.api.RelayStatus;
import io.redtier.relay.shard.Settings;
import io.redtier.relay.source.Connector;
import io.redtier.runtime.contract.AddressRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The proxy through which the nodes of a RedisCluster replicate from a source. It holds the source's credentials, follows
 * the source's failovers, and withholds snapshots that would destroy the copy. Must be closed; thread-safe.
 */
public final class Relay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    private final Path file;
    private final String host;
    private final Map<Integer, Listener> listeners = new HashMap<>();
    private final ScheduledExecutorService reloading =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "configuration"));
    private final AddressRule addresses;
    private volatile RelayConfig config;
    private Connector connector;
    private String fileContent;
    private boolean closed;

    private Relay(Path file, String host, AddressRule addresses) {
        this.addresses = addresses;
        this.file = file;
        this.host = host;
    }

    /**
     * Starts a relay.
     *
     * @param environment {@code REDTIER_RELAY}, and {@code REDTIER_LISTEN_HOST}, by default all addresses
     * @throws IllegalArgumentException if the configuration is invalid
     * @throws IllegalStateException if a port is in use
     */
    @SuppressWarnings("FutureReturnValueIgnored") // reload() throws nothing
    public static Relay start(Map<String, String> environment) {
        // The name of a source pod gets a new address when the pod is recreated.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        Relay relay = new Relay(
                Path.of(environment.getOrDefault(RelayConfig.VARIABLE, "")),
                environment.getOrDefault("REDTIER_LISTEN_HOST", "0.0.0.0"),
                AddressRule.parse(environment.getOrDefault(AddressRule.VARIABLE, "")));
        try {
            relay.load();
        } catch (IOException | IllegalArgumentException e) {
            relay.close();
            throw new IllegalArgumentException(
                    RelayConfig.VARIABLE + " must name the configuration file that the operator writes: "
                            + e.getMessage(),
                    e);
        } catch (IllegalStateException e) {
            relay.close();
            throw e;
        }
        relay.reloading.scheduleWithFixedDelay(relay::reload, 1, 1, TimeUnit.SECONDS);
        LOG.info(
                "relaying {} shards of {}",
                relay.config.shards().size(),
                relay.config.source().endpoints());
        return relay;
    }

    private synchronized void load() throws IOException {
        String content = Files.readString(file);
        if (!content.equals(fileContent)) {
            fileContent = content;
            apply(RelayConfig.fromJson(content));
        }
    }

    private void reload() {
        try {
            load();
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot reload the configuration; keeping the current one: {}", e.getMessage());
        }
    }

    synchronized void apply(RelayConfig next) {
        if (closed) {
            return;
        }
        if (connector == null || !connector.source().equals(next.source())) {
            connector = new Connector(next.source(), addresses);
        }
        config = next;
        List<Integer> ports = next.shards().stream().map(Shard::port).toList();
        for (Integer port : List.copyOf(listeners.keySet())) {
            if (!ports.contains(port)) {
                listeners.remove(port).close();
            }
        }
        for (Shard shard : next.shards()) {
            Settings settings = new Settings(next, shard, connector);
            Listener listener = listeners.get(shard.port());
            if (listener == null) {
                listeners.put(shard.port(), listen(settings));
            } else {
                listener.shard().configure(settings);
            }
        }
    }

    private Listener listen(Settings settings) {
        try {
            return new Listener(this, host, settings);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot listen on port " + settings.shard().port() + ": " + e.getMessage(), e);
        }
    }

    RelayConfig config() {
        return config;
    }

    synchronized RelayStatus status() {
        return new RelayStatus(
                config.digest(),
                config.shards().stream()
                        .filter(shard -> listeners.containsKey(shard.port()))
                        .map(shard -> listeners.get(shard.port()).shard().status())
                        .toList());
    }

    /** Closes all connections. */
    @Override
    public synchronized void close() {
        closed = true;
        reloading.shutdown();
        listeners.values().forEach(Listener::close);
        listeners.clear();
    }
}
