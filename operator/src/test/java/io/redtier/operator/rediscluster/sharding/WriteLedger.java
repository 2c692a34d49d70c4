package io.redtier.operator.rediscluster.sharding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Records the acknowledged writes of a {@link ModelCluster}. Each write appends to its key, so a version of a key contains
 * the writes that led to it, and a later write on another side of a partition does not hide a loss.
 */
final class WriteLedger {

    /** An acknowledged write. Its version is its index in the ledger. */
    static final class Write {
        final int version;
        final int sample;
        final int parent;
        /** Whether all replicas confirmed it, and no approval has announced its loss. */
        boolean promised;

        private Write(int version, int sample, int parent) {
            this.version = version;
            this.sample = sample;
            this.parent = parent;
        }

        @Override
        public String toString() {
            return "write " + version + " in slot " + ModelCluster.SAMPLES[sample];
        }
    }

    /** What the text of an approval request says will be lost: the data in some slots that only some pods have. */
    record Waiver(Slots slots, Set<Integer> pods) {

        private static final Pattern SLOTS = Pattern.compile("slots ([0-9][0-9,-]*)");
        private static final Pattern PODS =
                Pattern.compile("(?:^erase|^remove| on) (shop-[0-9]+(?:, shop-[0-9]+)*)");

        static Waiver of(String text) {
            Matcher pods = PODS.matcher(text);
            return new Waiver(
                    SLOTS.matcher(text).results().map(found -> Slots.parseAll(found.group(1))).reduce(Slots::and).orElse(Slots.ALL),
                    pods.results()
                            .flatMap(found -> Pattern.compile(", ").splitAsStream(found.group(1)))
                            .map(pod -> Integer.valueOf(pod.substring("shop-".length())))
                            .collect(Collectors.toSet()));
        }
    }

    private final List<Write> all = new ArrayList<>(List.of(new Write(0, 0, 0)));
    private final List<Write> surviving = new ArrayList<>();

    /** Writes to a key on a primary. */
    void write(ModelCluster model, ModelServer primary, int sample) {
        Write write = new Write(all.size(), sample, primary.data[sample]);
        all.add(write);
        surviving.add(write);
        model.put(primary, sample, write.version);
        write.promised = isOnAllReplicas(model, primary, write);
    }

    private boolean isOnAllReplicas(ModelCluster model, ModelServer primary, Write write) {
        List<ModelServer> replicas = model.servers.stream()
                .filter(server -> server.primaryId.equals(primary.id))
                .toList();
        long known = primary.table.values().stream().filter(row -> row.primaryId().equals(primary.id)).count();
        return replicas.size() >= Math.max(known, model.spec.replicas()) && replicas.stream().allMatch(replica -> holds(replica, write));
    }

    boolean holds(ModelServer server, Write write) {
        int version = server.data[write.sample];
        while (version > write.version) {
            version = all.get(version).parent;
        }
        return version == write.version;
    }

    /** Keys that were migrated to {@code target} can be lost until its replicas have them, as docs/resilience.md says. */
    void migratedTo(ModelCluster model, ModelServer target, Slots slots) {
        release(write -> slots.contains(ModelCluster.SAMPLES[write.sample])
                && holds(target, write)
                && !isOnAllReplicas(model, target, write));
    }

    void waive(ModelCluster model, Waiver waiver) {
        release(write -> waiver.slots().contains(ModelCluster.SAMPLES[write.sample])
                && model.servers.stream().allMatch(server -> waiver.pods().contains(server.ordinal) || !holds(server, write)));
    }

    private void release(Predicate<Write> which) {
        surviving.stream().filter(write -> write.promised).filter(which).forEach(write -> write.promised = false);
    }

    /** Returns the writes that none of {@code servers} holds any more, and forgets them. */
    List<Write> removeLost(Collection<ModelServer> servers) {
        List<Write> lost = new ArrayList<>();
        surviving.removeIf(write -> {
            for (ModelServer server : servers) {
                if (holds(server, write)) {
                    return false;
                }
            }
            return lost.add(write);
        });
        return lost;
    }

    List<Write> surviving() {
        return surviving;
    }
}
