package io.redtier.operator.policy.recording;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.advice.Report;
import io.redtier.compiler.advice.Traffic;
import io.redtier.compiler.requests.RecordRequest;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RecordingStatus;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.ClusterEndpoints;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.recording.format.RecordingRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Carries out the annotation {@code redtier.io/record}. All state is in the policy's status and in Redis, so a recording survives
 * a restart of the operator. Thread-safe.
 */
@ApplicationScoped
public class PolicyRecordings {
    /** Gives all instances time to receive the request. */
    private static final Duration LEAD = Duration.ofSeconds(4);

    /** A request is repeated, because it expires with the last report of a workload. */
    private static final Duration REPEAT = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration REPORT_RETENTION = Duration.ofDays(1);

    private final ClusterEndpoints endpoints;
    private final RedisDocuments redis;
    private final Clock clock;

    public PolicyRecordings(PolicyWatch watch, KubernetesClient client, RedisDocuments redis, Clock clock) {
        this.endpoints = new ClusterEndpoints(watch, client);
        this.redis = redis;
        this.clock = clock;
    }

    /**
     * Takes the next step, and puts its result into a status.
     *
     * @param before may be null
     * @return when to call again
     */
    public Optional<Duration> addTo(
            PolicyStatus status, Policy policy, Collection<PublishResult> targets, PolicyStatus before) {
        RecordingStatus last = before == null ? null : before.getRecording();
        String annotation = policy.options().recording();
        if (annotation.isEmpty() && last == null) {
            return Optional.empty();
        }
        RecordedPolicy recorded = RecordedPolicy.of(policy, targets);
        RecordingStatus next;
        if (last != null && annotation.equals(last.getRequest())) {
            boolean changed = !Objects.equals(
                    before.getObservedGeneration(), policy.metadata().generation());
            next = last.getCompletionTime() == null
                    ? proceed(recorded, changed ? withChangedSpec(last) : last)
                    : unlessExpired(last);
        } else {
            if (last != null && last.getCompletionTime() == null) {
                cancel(recorded, request(recorded, last));
            }
            next = annotation.isEmpty() ? null : start(recorded, annotation);
        }
        status.setRecording(next);
        if (next == null || next.getCompletionTime() != null) {
            return Optional.empty();
        }
        Duration left = Duration.between(clock.instant(), Instant.parse(next.getEndTime()));
        return Optional.of(left.compareTo(REPEAT) > 0 ? REPEAT : left.isNegative() ? POLL : left.plus(POLL));
    }

    private RecordingStatus start(RecordedPolicy recorded, String annotation) {
        Optional<Duration> duration = RecordRequest.parse(annotation).map(RecordRequest::duration);
        if (duration.isEmpty()) {
            return failed(
                    annotation,
                    "the annotation " + RecordRequest.ANNOTATION
                            + " is malformed; use <duration>/<Unix time> with a"
                            + " duration from 10s to 24h, or kubectl redtier advise");
        }
        if (recorded.part().isEmpty()) {
            return notInEffect(annotation);
        }
        Instant start = clock.instant().plus(LEAD).truncatedTo(ChronoUnit.SECONDS);
        RecordingStatus status = new RecordingStatus();
        status.setRequest(annotation);
        status.setStartTime(start.toString());
        status.setEndTime(start.plus(duration.get()).toString());
        RecordingRequest request = request(recorded, status);
        Optional<String> problem = onEachCluster(recorded, (cluster, endpoint) -> {
            redis.evalAll(endpoint, List.of(RecordingHash.reset(recorded.key(), request, evicted(recorded, endpoint))));
            send(recorded, request, endpoint);
        });
        if (problem.isPresent()) {
            cancel(recorded, request);
        }
        return problem.map(why -> failed(annotation, why + "; try again later")).orElse(status);
    }

    private RecordingStatus proceed(RecordedPolicy recorded, RecordingStatus last) {
        if (recorded.part().isEmpty()) {
            return notInEffect(last.getRequest());
        }
        RecordingRequest request = request(recorded, last);
        Duration overdue = Duration.between(Instant.parse(last.getEndTime()), clock.instant());
        if (overdue.isNegative()) {
            // Instances that have the request keep recording while Redis is unavailable.
            onEachCluster(recorded, (cluster, endpoint) -> send(recorded, request, endpoint));
            return last;
        }
        if (overdue.compareTo(RecordingRequest.RETENTION) > 0) {
            return failed(
                    last.getRequest(),
                    "the events expired before the operator could read them from Redis; record again");
        }
        Map<String, Traffic> traffic = new TreeMap<>();
        Optional<String> problem = onEachCluster(
                recorded,
                (cluster, endpoint) -> traffic.put(
                        cluster,
                        RecordingHash.read(
                                redis.readHash(endpoint, recorded.key()).orElse(Map.of()),
                                request,
                                recorded.reports(),
                                evicted(recorded, endpoint))));
        boolean awaited =
                traffic.values().stream().anyMatch(one -> !one.missing().isEmpty() || one.mayLackInstances());
        if (problem.isPresent() || (awaited && overdue.compareTo(UPLOAD_TIMEOUT) < 0)) {
            return last;
        }
        // The uploads stay until they expire, because the status may have to be written again.
        onEachCluster(recorded, (cluster, endpoint) -> send(recorded, request.stopped(), endpoint));
        RecordingStatus report = Report.of(recorded.part(), traffic);
        report.setRequest(last.getRequest());
        report.setStartTime(last.getStartTime());
        report.setEndTime(last.getEndTime());
        report.setCompletionTime(now());
        if (last.getNotes() != null) {
            report.setChanges(null);
            report.setNotes(Stream.of(last.getNotes(), report.getNotes())
                    .filter(Objects::nonNull)
                    .flatMap(List::stream)
                    .toList());
        }
        return report;
    }

    /** Instances keep the rates and TTLs with which they started to record. */
    private static RecordingStatus withChangedSpec(RecordingStatus running) {
        RecordingStatus status = new RecordingStatus();
        status.setRequest(running.getRequest());
        status.setStartTime(running.getStartTime());
        status.setEndTime(running.getEndTime());
        status.setNotes(List.of("The policy changed during the recording. The numbers of a changed entry are incomplete"
                + " or wrong, so the report recommends no change; record again."));
        return status;
    }

    private RecordingStatus unlessExpired(RecordingStatus last) {
        return last.getError() == null
                        && clock.instant()
                                .isAfter(Instant.parse(last.getCompletionTime()).plus(REPORT_RETENTION))
                ? failed(last.getRequest(), "the report has expired; record again")
                : last;
    }

    /** If Redis is unavailable, the recording still ends at its time. */
    private void cancel(RecordedPolicy recorded, RecordingRequest request) {
        onEachCluster(recorded, (cluster, endpoint) -> {
            redis.evalAll(endpoint, List.of(RecordingHash.delete(recorded.key())));
            send(recorded, request.stopped(), endpoint);
        });
    }

    private void send(RecordedPolicy recorded, RecordingRequest request, ClusterEndpoint endpoint) {
        redis.evalAll(
                endpoint,
                recorded.targets().stream()
                        .map(target -> RecordingHash.request(target.document().orElseThrow(), request, clock.instant()))
                        .toList());
    }

    private OptionalLong evicted(RecordedPolicy recorded, ClusterEndpoint endpoint) {
        return recorded.hasLimits() ? OptionalLong.empty() : redis.evictedKeys(endpoint);
    }

    /** Returns the last problem, if there is any. */
    private Optional<String> onEachCluster(RecordedPolicy recorded, BiConsumer<String, ClusterEndpoint> action) {
        String problem = null;
        for (String name : recorded.part().clusters()) {
            ClusterId cluster = ClusterId.parse(name);
            ClusterEndpoints.Known known = endpoints.find(recorded.policy().id().namespace(), Set.of(cluster));
            ClusterEndpoint endpoint = known.endpoints().get(cluster);
            if (endpoint == null) {
                problem = cluster.described() + ": " + known.problems().get(cluster);
                continue;
            }
            try {
                action.accept(name, endpoint);
            } catch (JedisException e) {
                problem = cluster.described() + ": " + Brief.quote(e.getMessage());
            }
        }
        return Optional.ofNullable(problem);
    }

    private static RecordingRequest request(RecordedPolicy recorded, RecordingStatus status) {
        return recorded.request(Instant.parse(status.getStartTime()), Instant.parse(status.getEndTime()));
    }

    private RecordingStatus notInEffect(String annotation) {
        return failed(annotation, "no cache or limit of this policy is in effect; see the Accepted condition");
    }

    private RecordingStatus failed(String annotation, String error) {
        RecordingStatus status = new RecordingStatus();
        status.setRequest(annotation);
        status.setCompletionTime(now());
        status.setError(error);
        return status;
    }

    private String now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
