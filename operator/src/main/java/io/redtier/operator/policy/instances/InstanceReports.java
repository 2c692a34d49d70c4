package io.redtier.operator.policy.instances;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.ClusterEndpoints;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.PublishedDocuments;
import io.redtier.operator.policy.watch.ReadyPods;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Reads the reports of workloads' instances from Redis. Asks often while some have yet to load a new document, and as
 * rarely as documents are verified when there is nothing to wait for. Thread-safe.
 */
@ApplicationScoped
public class InstanceReports {

    private final RedisDocuments redis;
    private final ClusterEndpoints endpoints;
    private final EndpointBackoff backoff;
    private final ReportQuota quota;
    private final ReadyPods pods;
    private final ZoneHintWriter zoneHints;
    private final PolicySettings settings;
    private final Clock clock;
    private final Map<Workload, AtomicReference<InstanceReportCache>> cache = new ConcurrentHashMap<>();
    /** The last error with which a Redis rejected the query for a workload's reports. */
    private final Map<Workload, String> rejections = new ConcurrentHashMap<>();

    public InstanceReports(
            PolicyWatch watch, KubernetesClient client, RedisDocuments redis, PolicySettings settings, Clock clock) {
        this.redis = redis;
        this.endpoints = new ClusterEndpoints(watch, client);
        this.pods = new ReadyPods(watch, client);
        this.zoneHints = new ZoneHintWriter(pods, redis);
        this.backoff = new EndpointBackoff(clock, settings.retryFirst(), settings.retryMax());
        this.quota = new ReportQuota(settings.namespaceReports());
        this.settings = settings;
        this.clock = clock;
    }

    /** Adds what the instances of its workload say, and when to look again. */
    public PublishResult addTo(PublishResult result) {
        if (result.document().isEmpty() || result.refusal().isPresent()) {
            cache.remove(result.workload());
            rejections.remove(result.workload());
            quota.keepOnly(result.workload(), Set.of());
            return result;
        }
        PolicyDocument document = result.document().get();
        AtomicReference<InstanceReportCache> known =
                cache.computeIfAbsent(result.workload(), any -> new AtomicReference<>(InstanceReportCache.NOTHING));
        // The policies of a workload come together, and the first asks for all.
        synchronized (known) {
            Instant now = clock.instant();
            InstanceReportCache last = known.get().waitingFor(document.revision(), now);
            String podsVersion = pods.version(result.workload());
            if (!last.next(document, now, settings.verifyEvery(), podsVersion).isAfter(now)) {
                Workload workload = result.workload();
                InstanceReportCache answered = ask(result, document, last);
                last = workload.kind().equals(InjectedPod.CRON_JOB)
                        ? answered.comparedWithRuns(workload.name(), podsVersion, pods.hosts(workload))
                        : answered.compared(last, workload.name(), podsVersion, () -> pods.hosts(workload));
                now = clock.instant();
                known.set(last);
            }
            Instant due = last.next(document, now, settings.verifyEvery(), podsVersion);
            Duration next = due.isAfter(now) ? Duration.between(now, due) : Duration.ZERO;
            boolean idle = last.reports().isEmpty() && pods.isScaledToZero(result.workload());
            return result.with(
                    idle ? PublishResult.Instances.SCALED_TO_ZERO : last.instances(), last.isFresh(now), next);
        }
    }

    /** What the owner of a workload's policies should know of its reports. */
    public List<String> warnings(Workload workload) {
        return Stream.concat(quota.warnings(workload).stream(), Stream.ofNullable(rejections.get(workload)))
                .toList();
    }

    private InstanceReportCache ask(PublishResult result, PolicyDocument document, InstanceReportCache last) {
        Set<ClusterId> clusters = PublishedDocuments.clusters(document);
        quota.keepOnly(result.workload(), clusters);
        Set<ClusterId> reachable = new TreeSet<>(clusters);
        reachable.removeAll(result.problems().keySet());
        Map<ClusterId, Map<String, String>> answers = new TreeMap<>();
        endpoints.find(result.workload().namespace(), reachable).endpoints().forEach((cluster, endpoint) -> ask(
                        result.workload(), cluster, endpoint)
                .ifPresent(reports -> {
                    answers.put(cluster, reports);
                    zoneHints.update(document, cluster, endpoint, reports);
                }));
        // Timed from the answers: after slow ones, each policy that has waited for them would ask again.
        InstanceReportCache answered = last.answered(answers, answers.keySet().containsAll(clusters), clock.instant());
        if (answers.keySet().containsAll(clusters)) {
            rejections.remove(result.workload());
        }
        return answered;
    }

    /** What instances told a cluster; empty if it can't be asked. */
    private Optional<Map<String, String>> ask(Workload workload, ClusterId cluster, ClusterEndpoint endpoint) {
        String key = KeySchema.reportsKey(workload);
        if (backoff.closed(cluster, endpoint.host(), key).isPresent()) {
            return Optional.empty();
        }
        try {
            Optional<Map<String, String>> reports = redis.readHash(endpoint, key, quota.room(workload, cluster));
            reports.ifPresentOrElse(
                    found -> quota.read(workload, cluster, found), () -> quota.unread(workload, cluster));
            backoff.succeeded(cluster, endpoint.host(), key);
            return reports;
        } catch (JedisException e) {
            backoff.failed(cluster, endpoint.host(), key, e.getMessage(), e);
            if (e instanceof JedisDataException && endpoint.external()) {
                rejections.put(
                        workload,
                        "the operator cannot read the reports of instances from " + cluster.described()
                                + ", so Enforced is not up to date; allow its user to run the command in this error: "
                                + e.getMessage());
            }
            return Optional.empty();
        }
    }
}
