package io.redtier.operator.rediscluster.execution;

import io.redtier.crds.rediscluster.ConfigRules;
import io.redtier.operator.rediscluster.config.ConfigChange;
import io.redtier.operator.rediscluster.config.ConfigFile;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.ConfigWriter;
import io.redtier.operator.rediscluster.redis.ConfigWriter.Answer;
import io.redtier.operator.rediscluster.redis.ConfigWriter.Refused;
import io.redtier.operator.rediscluster.redis.ConfigWriter.Taken;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sets the directives of the spec on running nodes, again where somebody has changed them by hand. What a node refuses
 * is rolled back on the others. It remembers how Redis writes values (1gb is 1073741824) and what was refused, both to
 * ask less; nothing depends on it. Thread-safe.
 */
@ApplicationScoped
public class LiveConfigSync {

    private static final Logger LOG = Logger.getLogger(LiveConfigSync.class);
    private static final int MOST_SPELLINGS = 10_000;
    private static final String UNKNOWN = "Unknown option";
    private static final String REJECTED = " is rejected by Redis ";

    private final ConfigWriter writer;
    private final Map<String, String> spellings = new ConcurrentHashMap<>();
    private final Slot<Refusal> refusals;

    public LiveConfigSync(ClusterMemory memory, ConfigWriter writer) {
        this.refusals = memory.slot();
        this.writer = writer;
    }

    private record Refusal(String what, String message) {}

    /**
     * What came of it.
     *
     * @param refusal what Redis does not take and what to do; empty when it takes all
     * @param learned names of directives that only a start takes up
     * @param asked whether any node could be asked
     * @param everywhere whether every node has all of it now
     * @param unknown directives that were taken once and that no server of this version has any more, by name, with
     *     that version
     * @param done what was changed
     * @param missed names of the running pods that could not be compared with the spec, or not be changed
     */
    public record SyncResult(
            Optional<String> refusal,
            Set<String> learned,
            boolean asked,
            boolean everywhere,
            SortedMap<String, String> unknown,
            List<Step> done,
            List<String> missed) {}

    /**
     * Compares all nodes with the spec.
     *
     * @param nodes one entry for every data pod that is wanted or exists
     * @param readings what they have now
     * @param byPod directives that differ by pod, by its name
     */
    public SyncResult sync(
            ClusterCredentials credentials,
            ConfigChange change,
            List<NodeView> nodes,
            ObservedNodeConfig readings,
            Map<String, Map<String, String>> byPod) {
        List<NodeView> up = nodes.stream()
                .filter(node -> node.isUp() && !node.terminating())
                .sorted(Comparator.comparing(NodeView::isPrimary))
                .toList();
        String what = change.target(false) + " "
                + up.stream().map(node -> node.data().version()).collect(Collectors.toCollection(TreeSet::new));
        Optional<String> before = Optional.ofNullable(refusals.get(credentials.clusterUid()))
                .filter(refusal -> refusal.what().equals(what))
                .map(Refusal::message);
        Set<String> learned = new TreeSet<>();
        List<Step> done = new ArrayList<>();
        SortedMap<String, String> unknown = new TreeMap<>();
        boolean everywhere = up.size() == nodes.size();
        List<String> missed = nodes.stream()
                .filter(node -> node.state() == NodeView.State.UNREACHABLE && !node.terminating())
                .map(NodeView::pod)
                .collect(Collectors.toCollection(ArrayList::new));
        for (NodeView node : up) {
            SortedMap<String, String> own =
                    new TreeMap<>(before.isEmpty() ? change.target(node.data().valkey()) : change.inForce());
            own.putAll(byPod.getOrDefault(node.pod(), Map.of()));
            if (before.isPresent()) {
                // Nothing of a spec that was refused.
                own.compute(
                        RedisConf.MAXMEMORY, (name, value) -> change.inForce().get(name));
                own.computeIfPresent(RedisConf.REPLICAS_TO_WRITE, (name, value) -> change.inForce()
                        .getOrDefault(name, "0"));
            }
            own.keySet().removeAll(learned);
            // A later version may lack what an earlier one took: that is no reason to keep the rest of the spec
            // waiting.
            Set<String> gone = new TreeSet<>(change.settled());
            gone.removeAll(readings.of(node.pod()).map(Map::keySet).orElse(gone));
            own.keySet().removeAll(gone);
            gone.retainAll(change.wanted().keySet());
            gone.forEach(name -> unknown.put(name, node.data().version()));
            try {
                Optional<String> refusal = apply(
                        node,
                        own,
                        readings,
                        credentials,
                        learned,
                        done,
                        change.isNews() ? "the spec or a default changed" : "the node's value differed from the spec");
                if (refusal.isPresent()) {
                    refusals.put(credentials.clusterUid(), new Refusal(what, refusal.get()));
                    return new SyncResult(before.or(() -> refusal), learned, true, false, unknown, done, missed);
                }
            } catch (JedisException e) {
                LOG.debugf("%s could not be configured: %s", node.pod(), e.getMessage());
                everywhere = false;
                missed.add(node.pod());
            }
        }
        if (before.isEmpty()) {
            refusals.remove(credentials.clusterUid());
        }
        return new SyncResult(before, learned, !up.isEmpty(), everywhere, unknown, done, missed);
    }

    /** Sets directives that no Redis refuses on all nodes that answer; returns what was changed. */
    public List<Step> apply(
            ClusterCredentials credentials,
            List<NodeView> nodes,
            ObservedNodeConfig readings,
            Map<String, String> directives) {
        List<Step> done = new ArrayList<>();
        nodes.stream().filter(node -> node.isUp() && !node.terminating()).forEach(node -> {
            try {
                String reason = "the node's value differed from the effective configuration";
                apply(node, new TreeMap<>(directives), readings, credentials, new TreeSet<>(), done, reason);
            } catch (JedisException e) {
                LOG.debugf("%s could not be configured: %s", node.pod(), e.getMessage());
            }
        });
        return done;
    }

    private Optional<String> apply(
            NodeView node,
            SortedMap<String, String> own,
            ObservedNodeConfig readings,
            ClusterCredentials credentials,
            Set<String> learned,
            List<Step> done,
            String reason) {
        Map<String, String> has = readings.of(node.pod()).orElse(Map.of());
        String version = node.data().version();
        SortedMap<String, String> other = new TreeMap<>(own);
        other.replaceAll((name, value) -> ConfigFile.unquoted(value));
        other.entrySet().removeIf(entry -> isSame(version, entry.getKey(), entry.getValue(), has.get(entry.getKey())));
        other.keySet().removeAll(RedisConf.ofSourceFence(has));
        while (!other.isEmpty()) {
            Answer answer = writer.set(node, other, credentials);
            if (answer instanceof Taken taken) {
                SortedMap<String, String> changed = new TreeMap<>(other);
                changed.keySet()
                        .removeIf(name ->
                                taken.directives().getOrDefault(name, "").equals(has.get(name)));
                if (!changed.isEmpty()) {
                    Step step = new SetConfig(node, changed, reason);
                    LOG.infof("%s: %s", step.describe(), reason);
                    done.add(step);
                }
                other.forEach((name, value) -> remember(version, name, value, taken));
                return Optional.empty();
            }
            Refused refused = (Refused) answer;
            if (!refused.onlyAtStart() || other.remove(refused.directive()) == null) {
                return Optional.of(describe(refused, other, version));
            }
            learned.add(refused.directive());
        }
        return Optional.empty();
    }

    private boolean isSame(String version, String name, String wanted, String has) {
        return has != null && (has.equals(wanted) || has.equals(spellings.get(key(version, name, wanted))));
    }

    private void remember(String version, String name, String value, Taken taken) {
        if (spellings.size() >= MOST_SPELLINGS) {
            spellings.clear();
        }
        Optional.ofNullable(taken.directives().get(name))
                .ifPresent(spelling -> spellings.put(key(version, name, value), spelling));
    }

    private static String key(String version, String name, String value) {
        return version + " " + name + " " + value;
    }

    /** Returns whether a message is that of {@link SyncResult#refusal}. */
    public static boolean isRefusal(String message) {
        return message.contains(REJECTED);
    }

    private static String describe(Refused refused, Map<String, String> given, String version) {
        String name = refused.directive();
        String field = name.isEmpty()
                ? "one of " + given.keySet()
                : name.startsWith("maxmemory") && !name.contains("-")
                        ? "spec.memory (" + name + ")"
                        : (name.startsWith("tls-") && !ConfigRules.TLS_TUNING.contains(name)) || name.equals("port")
                                ? "spec.tls (" + name + ")"
                                : "spec.config." + name;
        String value = given.containsKey(name) ? " \"" + given.get(name) + "\"" : "";
        return field + value + REJECTED + version + ": " + refused.message()
                + (refused.message().contains(UNKNOWN)
                        ? ". If a later Redis version supports the directive, change spec.version first and"
                                + " add the directive after all pods are upgraded"
                        : "")
                + ". Correct or remove it; until then, all nodes keep their configuration and only the"
                + " users of this generation are applied";
    }

    /** Gave a running node other values of some directives. */
    public record SetConfig(NodeView node, SortedMap<String, String> directives, String reason) implements Step {
        @Override
        public String describe() {
            return "Set " + String.join(", ", directives.keySet()) + " on " + node.pod();
        }
    }
}
