package io.redtier.runtime.policy;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.Health;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.InvalidDocumentException;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.policy.InstanceHeartbeat.PreviousConnection;
import io.redtier.runtime.recording.Recordings;
import io.redtier.runtime.recording.Taps;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the policy document in force. Several sources offer documents; {@link Precedence} decides which one is used,
 * and an invalid one changes nothing. Thread-safe; {@link #current()} never blocks.
 */
public final class PolicyStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyStore.class);

    private final ConnectionSettings settings;
    private final MeterRegistry meters;
    private final List<Consumer<PolicyDocument>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<PolicyDocument>> earlyListeners = new CopyOnWriteArrayList<>();
    /** Changed under the lock, read without it: callers must not wait while connections are closed. */
    private final Map<String, PolicyFeed> feeds = new ConcurrentHashMap<>();

    private final Map<String, String> errors = new HashMap<>();
    /**
     * The same for all clusters and the life of the process, so that a change of a cluster does not count as another
     * instance.
     */
    private final String instance = UUID.randomUUID().toString();

    private final InstanceReports reports;
    private final Taps taps;
    private final Recordings recordings;
    private final SigningKey signingKey;
    private final BacklogConnections backlogs;
    private final AwaitedCredentials credentials;
    private final Precedence precedence = new Precedence();
    private final PreviousLockLocations previousLockLocations = new PreviousLockLocations();
    /** Retired connections, on which work may still have to end. */
    private final Set<RedisConnection> retired = ConcurrentHashMap.newKeySet();

    private volatile ActivePolicy active = ActivePolicy.NONE;
    private volatile Consumer<PolicyDocument> preparation = document -> {};
    private volatile BiConsumer<PolicyDocument, Runnable> activation = (document, activate) -> activate.run();
    private boolean closed;

    /**
     * @param instanceName name of this instance in reports
     * @param counts       activity of this instance for reports
     */
    public PolicyStore(ConnectionSettings settings, MeterRegistry meters, String instanceName, RecentCounts counts) {
        this.settings = settings;
        this.meters = meters;
        this.reports = new InstanceReports(instanceName, counts);
        this.taps = new Taps(counts::totalHits);
        this.recordings = new Recordings(instance, instanceName, taps);
        this.signingKey = new SigningKey(settings.bindingDirectory());
        this.backlogs = new BacklogConnections(settings, meters);
        this.credentials = new AwaitedCredentials(settings.bindingDirectory(), AwaitedCredentials.MAX_WAIT);
        meters.gauge("redtier.document.generation", this, PolicyStore::generation);
    }

    /** The policy in force. */
    public ActivePolicy current() {
        return active;
    }

    /** Locations of locks under previous documents. */
    public PreviousLockLocations previousLockLocations() {
        return previousLockLocations;
    }

    /** Calls the listener after each change, in the thread of the source; it must not block. */
    public void addListener(Consumer<PolicyDocument> listener) {
        listeners.add(listener);
    }

    /** Sets what runs before a newer document may take effect, in the thread of the source. It may block briefly. */
    public void prepareWith(Consumer<PolicyDocument> preparation) {
        this.preparation = preparation;
    }

    /** Calls the listener just before each document takes effect, in the order of the documents; it must not block. */
    public void beforeActivation(Consumer<PolicyDocument> listener) {
        earlyListeners.add(listener);
    }

    /** Sets a wrapper for the step that makes a document visible. The wrapper must run the step, and must not block. */
    public void activateWith(BiConsumer<PolicyDocument, Runnable> activation) {
        this.activation = activation;
    }

    /** Why the last document of a source was refused; empty if none was. */
    public synchronized Optional<String> lastError() {
        return errors.values().stream().findFirst();
    }

    /** Live instances of the workload when last read from the cluster; 1 or more. Never blocks. */
    public int instances(String cluster) {
        PolicyFeed feed = feeds.get(cluster);
        return feed == null ? 1 : feed.instances();
    }

    /** The state at this moment, from memory: costs no call to Redis. */
    public Health health() {
        ActivePolicy now = active;
        PolicyDocument document = now.document();
        Map<String, Boolean> clusters = new TreeMap<>();
        now.connections().forEach((name, redis) -> clusters.put(name, redis.isReachable()));
        return new Health(
                document != null,
                document == null ? 0 : document.generation(),
                document == null ? "" : document.revision(),
                clusters,
                lastError(),
                clusters.keySet().stream()
                        .flatMap(name -> now.redis(name).unusableNodes().stream())
                        .toList());
    }

    /** @param unfinished key prefixes of work that can end only in the Redis that gets the report */
    InstanceReport report(Set<String> unfinished) {
        return reports.create(active, lastError(), unfinished);
    }

    /** Returns the source of this instance's reports. */
    public InstanceReports reports() {
        return reports;
    }

    /** Returns the receivers of the events that a recording needs. */
    public Taps taps() {
        return taps;
    }

    Recordings recordings() {
        return recordings;
    }

    /** Sets the source of {@link InstanceReport#untrustedProxies}; it must not block. */
    public void reportUntrustedProxies(Supplier<List<String>> source) {
        reports.untrustedProxies(source);
    }

    /**
     * Offers a document of a trusted source, which only the operator can write.
     *
     * @param source its name in messages
     * @param json   its content
     */
    public void offer(String source, byte[] json) {
        try {
            offer(source, PolicyDocuments.read(json));
        } catch (InvalidDocumentException e) {
            refuse(source, e.getMessage());
        }
    }

    /** Offers a document of a trusted source. */
    public void offer(String source, PolicyDocument document) {
        offer(source, document, true, signingKey.read().isPresent(), () -> true);
    }

    /**
     * Offers the document stored in a cluster, where others may write, too. Ignored if the cluster has been retired
     * meanwhile.
     */
    void offer(PolicyFeed feed, byte[] stored) {
        String source = PolicyFeed.source(feed.cluster());
        BooleanSupplier current = () -> feeds.get(feed.cluster()) == feed;
        try {
            PolicyDocument document = PolicyDocuments.read(DocumentSignature.remove(stored));
            PolicyDocument present = active.document();
            Optional<String> key = signingKey.read();
            boolean genuine = key.isPresent() && DocumentSignature.isGenuine(stored, present.workload(), key.get());
            Precedence.refusal(present, document, genuine, key.isPresent())
                    .ifPresentOrElse(
                            problem -> refuse(source, problem, current),
                            () -> offer(source, document, genuine, key.isPresent(), current));
        } catch (InvalidDocumentException e) {
            refuse(source, e.getMessage(), current);
        }
    }

    /** The key that verifies documents in Redis; empty without one. */
    public Optional<String> signingKey() {
        return signingKey.read();
    }

    /** Whether the document in force may have been forged before there was a key. */
    boolean isDoubtful() {
        boolean hasKey = signingKey.read().isPresent();
        synchronized (this) {
            return precedence.isDoubtful(active.document(), hasKey);
        }
    }

    private void offer(
            String source, PolicyDocument document, boolean genuine, boolean hasKey, BooleanSupplier current) {
        credentials.whenMounted(active.document(), document, () -> apply(source, document, genuine, hasKey, current));
    }

    private void apply(
            String source, PolicyDocument document, boolean genuine, boolean hasKey, BooleanSupplier current) {
        if (active.document() == null || document.generation() > generation()) {
            preparation.accept(document);
        }
        synchronized (this) {
            if (closed || !current.getAsBoolean() || !prevails(source, document, genuine, hasKey)) {
                return;
            }
            errors.remove(source);
            call(earlyListeners, document);
            activate(document);
        }
        LOG.info("policy generation {} (revision {}) from {}", document.generation(), document.revision(), source);
        meters.counter("redtier.document.changes").increment();
        feeds.values().forEach(PolicyFeed::wake);
        call(listeners, document);
    }

    private static void call(List<Consumer<PolicyDocument>> listeners, PolicyDocument document) {
        for (Consumer<PolicyDocument> listener : listeners) {
            try {
                listener.accept(document);
            } catch (RuntimeException e) {
                LOG.error("a policy change listener failed; the other listeners are still called", e);
            }
        }
    }

    /** Records that the document of a source is unusable. */
    public void refuse(String source, String problem) {
        refuse(source, problem, () -> true);
    }

    private void refuse(String source, String problem, BooleanSupplier current) {
        String before;
        synchronized (this) {
            if (!current.getAsBoolean()) {
                return;
            }
            before = errors.put(source, source + ": " + problem);
        }
        if (!(source + ": " + problem).equals(before)) {
            LOG.warn(
                    "the policy document from {} was rejected, and generation {} stays in effect: {}",
                    source,
                    generation(),
                    problem);
            meters.counter("redtier.document.errors").increment();
            feeds.values().forEach(PolicyFeed::wake);
        }
    }

    private boolean prevails(String source, PolicyDocument offered, boolean genuine, boolean hasKey) {
        PolicyDocument present = active.document();
        Precedence.Outcome outcome = precedence.decide(present, offered, genuine, hasKey);
        if (outcome == Precedence.Outcome.CONFLICT) {
            refuse(
                    source,
                    "generation " + offered.generation() + " is already in effect with different content (revision "
                            + present.revision() + "); increase the generation with each change");
        } else if (outcome == Precedence.Outcome.KEEP) {
            errors.remove(source);
        }
        return outcome == Precedence.Outcome.TAKE;
    }

    private void activate(PolicyDocument document) {
        PolicyDocument previous = active.document();
        Map<String, RedisConnection> kept = new HashMap<>();
        Map<String, String> aliases = document.clusterAliases();
        document.clusters().forEach((name, cluster) -> {
            if (!aliases.containsKey(name)) {
                boolean same = active.redis(name) != null
                        && cluster.connectsLike(previous.clusters().get(name));
                kept.put(name, same ? active.redis(name) : new RedisConnection(name, cluster, settings, meters));
            }
        });
        ActivePolicy before = active;
        ActivePolicy now =
                new ActivePolicy(document, Map.copyOf(kept), backlogs.update(document, kept.keySet(), retired::add));
        // First the previous locations, so that no lock is acquired in its new location alone.
        previousLockLocations.changed(before, now);
        Map<String, List<PreviousConnection>> predecessors = new HashMap<>();
        before.connections().forEach((name, connection) -> {
            if (kept.get(name) != connection) {
                retired.add(connection);
                connection.retire();
                predecessors.put(name, feeds.remove(name).handOver());
                errors.remove(PolicyFeed.source(name));
            }
        });
        activation.accept(document, () -> active = now);
        kept.forEach((name, connection) -> feeds.computeIfAbsent(name, feedOf -> {
            PolicyFeed feed =
                    new PolicyFeed(name, connection, this, instance, predecessors.getOrDefault(name, List.of()));
            feed.start();
            return feed;
        }));
        predecessors.forEach((name, gone) -> {
            if (!kept.containsKey(name)) {
                RedisConnection copy = aliases.containsKey(name) ? kept.get(aliases.get(name)) : null;
                gone.forEach(one -> one.redis().handOverTo(copy));
            }
        });
    }

    /** Closes retired connections without calls. */
    void closeUnused() {
        for (RedisConnection connection : Set.copyOf(retired)) {
            if (connection.isUnused() && retired.remove(connection)) {
                connection.close();
            }
        }
    }

    /** Whether a connection is retired but still open. */
    boolean isRetired(RedisConnection connection) {
        return retired.contains(connection);
    }

    private long generation() {
        PolicyDocument document = active.document();
        return document == null ? 0 : document.generation();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        credentials.close();
        recordings.close();
        feeds.values().forEach(PolicyFeed::leave);
        feeds.values().forEach(PolicyFeed::close);
        active.connections().values().forEach(RedisConnection::close);
        active.previousConnections().values().forEach(RedisConnection::close);
        retired.forEach(RedisConnection::close);
        retired.clear();
    }
}
