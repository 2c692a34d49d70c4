package io.redtier.relay.shard;

import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.api.RelayStatus.ShardStatus;
import io.redtier.relay.source.PrimaryObserver;
import io.redtier.relay.source.ProblemException;
import io.redtier.relay.source.SourceState;
import io.redtier.runtime.protocol.RespConnection;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observes the primary of one shard of the source, and links Redis nodes to it. Must be closed; thread-safe. */
public final class ShardRelay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShardRelay.class);
    private static final long OBSERVATION_MILLIS = 500;
    /** A node asks again every second, so an older refusal concerns no node any more. */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final List<Link> links = new CopyOnWriteArrayList<>();
    private final CopyRecord copy = new CopyRecord();
    private final ScheduledExecutorService observing;
    private volatile Settings settings;
    private volatile Observation observation = new Observation(null, null);
    private volatile Refusal refusal;

    // Confined to the observing thread.
    private PrimaryObserver observer;
    private Settings observerSettings;

    /** The last known state of the primary, and why it cannot be followed now. Both can be null. */
    private record Observation(SourceState state, Problem problem) {}

    private record Refusal(Problem problem, long nanoTime) {}

    /** Starts to observe the source. */
    @SuppressWarnings("FutureReturnValueIgnored") // observe() throws nothing
    public ShardRelay(Settings settings) {
        configure(settings);
        observing = Executors.newSingleThreadScheduledExecutor(
                task -> new Thread(task, "observer-" + settings.shard().port()));
        observing.scheduleWithFixedDelay(this::observe, 0, OBSERVATION_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Changes the settings, and keeps the links. */
    public void configure(Settings changed) {
        copy.restore(changed.shard().memo());
        settings = changed;
    }

    private void observe() {
        Settings now = settings;
        if (observer == null
                || !observerSettings.connector().equals(now.connector())
                || !Objects.equals(observerSettings.shard().slots(), now.shard().slots())) {
            closeObserver();
            observer = new PrimaryObserver(now.connector(), now.shard().slots());
            observerSettings = now;
        }
        Observation next;
        try {
            SourceState state = observer.observe();
            links.forEach(link -> link.observed(state));
            next = new Observation(
                    state, CopyGuard.checkSize(state, now.config().target()).orElse(null));
        } catch (ProblemException e) {
            next = new Observation(observation.state(), e.problem());
        } catch (RuntimeException e) {
            LOG.debug("Cannot interpret a reply of the source", e);
            closeObserver();
            next = new Observation(
                    observation.state(),
                    new Problem(
                            Reason.SourceUnreachable,
                            "the source sent an unexpected reply; check the mode and endpoints of the ExternalRedis",
                            null));
        }
        log(observation.problem(), next.problem());
        observation = next;
        if (next.problem() != null
                && List.of(Reason.SlotsChanged, Reason.SourceTooLarge)
                        .contains(next.problem().reason())) {
            links.forEach(Link::abandon);
        }
        links.forEach(this::confirm);
    }

    private void confirm(Link link) {
        link.held().ifPresent(state -> copy.confirm(state, link.replicationId()));
    }

    private void log(Problem before, Problem now) {
        if (now != null && (before == null || before.reason() != now.reason())) {
            LOG.warn("port {}: {}", settings.shard().port(), now.message());
        }
    }

    /**
     * Answers a node's PSYNC, and returns when the link has ended. A node that cannot be served gets the error
     * NOMASTERLINK, after which Redis keeps its data and its offset, and asks again.
     */
    public void serve(RespConnection node, SyncRequest request) throws IOException {
        Observation seen = observation;
        if (seen.state() == null || seen.problem() != null) {
            refuse(node, seen.problem());
            return;
        }
        Link link = null;
        try (RespConnection source = settings.connector().node(seen.state().address())) {
            // On the link's own connection, so that the guard judges the process that will send the snapshot.
            SourceState state = SourceState.read(seen.state().address(), source);
            if (!state.canContinue(request.replicationId(), request.offset())) {
                copy.admitResync(settings, request, state);
            }
            link = new Link(node, source, state);
            links.add(link);
            link.run(request, gate(node, request, state));
        } catch (ProblemException e) {
            report(e.problem());
            refuse(node, e.problem());
        } catch (IOException e) {
            LOG.info("port {}: the link of {} has ended: {}", settings.shard().port(), node.peer(), e.getMessage());
            if (link != null && link.isIncomplete()) {
                copy.transferFailed();
                report(CopyRecord.TRANSFER_FAILED);
            }
            if (link == null || !link.isAnswered()) {
                refuse(node, null);
            }
        } finally {
            if (link != null) {
                confirm(link);
                if (link.isLoading()) {
                    copy.expect(link.latest(), link.replicationId());
                }
                links.remove(link);
            }
        }
    }

    private Link.Gate gate(RespConnection node, SyncRequest request, SourceState state) {
        return new Link.Gate() {
            @Override
            public void admitResync() throws ProblemException {
                copy.admitResync(settings, request, state);
            }

            @Override
            public void admitHeader(String header) throws ProblemException {
                copy.admitHeader(header, state, settings.config().target());
            }

            @Override
            public void opened() {
                refusal = null;
                LOG.info("port {}: {} follows {}", settings.shard().port(), node.peer(), state.address());
            }
        };
    }

    private void report(Problem problem) {
        log(recentRefusal().orElse(null), problem);
        refusal = new Refusal(problem, System.nanoTime());
    }

    private Optional<Problem> recentRefusal() {
        return Optional.ofNullable(refusal)
                .filter(last -> System.nanoTime() - last.nanoTime() < REFUSAL_NANOS)
                .map(Refusal::problem);
    }

    private static void refuse(RespConnection node, Problem problem) throws IOException {
        node.write("-NOMASTERLINK " + (problem == null ? "the relay is connecting to the source" : problem.message())
                + "\r\n");
    }

    public ShardStatus status() {
        links.forEach(this::confirm);
        Observation seen = observation;
        Optional<SourceState> state = Optional.ofNullable(seen.state());
        Optional<String> memo = copy.memo();
        return new ShardStatus(
                settings.shard().port(),
                state.map(known -> known.address().toString()).orElse(null),
                state.map(SourceState::replicationId).orElse(null),
                state.map(SourceState::offset).orElse(0L),
                state.map(SourceState::keys).orElse(0L),
                state.map(SourceState::dataBytes).orElse(0L),
                memo.isPresent(),
                copy.lagMillis(),
                links.stream().map(Link::status).toList(),
                Optional.ofNullable(seen.problem()).or(this::recentRefusal).orElse(null),
                memo.orElse(null));
    }

    private void closeObserver() {
        if (observer != null) {
            observer.close();
        }
    }

    @Override
    public void close() {
        observing.execute(this::closeObserver);
        observing.shutdown();
        links.forEach(Link::abandon);
    }
}
