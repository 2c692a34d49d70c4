package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.operator.FewerTries;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/**
 * What holds however a RedisCluster is edited, also while an earlier edit is being carried out: nothing that was acknowledged is lost
 * unless a person allows it, and whatever is refused names a way out that works.
 */
@AddLifecycleHook(FewerTries.class)
class EditsPropertyTest {

    /** How many times as many are tried: {@code -Dedits.rounds=100}. */
    private static final int ROUNDS = Integer.getInteger("edits.rounds", 1);

    private static final List<String> VERSIONS = List.of("7.0", "7.2", "7.4", SimulatedSet.MISSING);

    @Property(tries = 15, seed = "15", edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
    void noEditOfModeClusterLosesDataUnasked(@ForAll long seed) {
        tryAll(seed, Mode.Cluster);
    }

    @Property(tries = 15, seed = "15", edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
    void noEditOfModeSentinelLosesDataUnasked(@ForAll long seed) {
        tryAll(seed, Mode.Sentinel);
    }

    @Property(tries = 10, seed = "15", edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
    void noEditOfModeStandaloneLosesDataUnasked(@ForAll long seed) {
        tryAll(seed, Mode.Standalone);
    }

    private static void tryAll(long seed, Mode mode) {
        for (int round = 0; round < ROUNDS; round++) {
            new Life(mode, new Random(seed + round)).live();
        }
    }

    /** One RedisCluster and whoever edits it. */
    private static final class Life {

        private final Random random;
        private final SimulatedOperation operation;
        private final RedisCluster cluster;
        private final RedisClusterSpec spec;
        /** Whether a person has allowed that data is lost by the edit under way. */
        private boolean allowed;
        /** Whether every primary had a replica before the edit under way, so that nobody has to be asked. */
        private boolean copied;

        Life(Mode mode, Random random) {
            this.random = random;
            this.cluster = example(mode);
            this.spec = cluster.getSpec();
            if (random.nextBoolean()) {
                persist(PersistenceMode.AppendOnly);
            } else if (random.nextInt(4) == 0) {
                spec.getMemory().setPolicy(EvictionPolicy.ALLKEYS_LRU);
            }
            this.operation = new SimulatedOperation(cluster);
            note("mode " + mode + ", persistence " + spec.getPersistence().getMode() + ", "
                    + spec.getMemory().getPolicy());
        }

        void live() {
            settleDown();
            for (int edit = 0; edit < 2 + random.nextInt(4); edit++) {
                operation.redis.write();
                edit();
                for (int looks = random.nextInt(15); looks > 0; looks--) {
                    look();
                    if (random.nextInt(3) == 0) {
                        operation.redis.write();
                    }
                }
                if (random.nextBoolean()) {
                    settleDown();
                } else {
                    copied = false;
                }
            }
            settleDown();
        }

        private void edit() {
            if (random.nextInt(4) == 0) {
                settleDown();
                createAnew();
            }
            for (int fields = 1 + random.nextInt(3); fields > 0; fields--) {
                change();
            }
            edited();
        }

        /** What can't be changed in place may be another then, on the volumes that were kept. */
        private void createAnew() {
            operation.delete();
            cluster.getMetadata().setUid("c" + random.nextInt());
            copied = false;
            if (random.nextBoolean()) {
                persist(PersistenceMode.values()[random.nextInt(PersistenceMode.values().length)]);
            }
            if (random.nextBoolean()) {
                become(Mode.values()[random.nextInt(Mode.values().length)]);
            }
            operation.blockingError().ifPresent(this::dealWith);
            operation.create();
            note("delete, and create anew with mode " + spec.getMode() + ", persistence "
                    + spec.getPersistence().getMode());
        }

        private void dealWith(BlockingError volumes) {
            Mode held = operation.modeOnVolumes();
            assertThat(volumes.message()).contains("apply it with mode: " + held, "kubectl delete pvc");
            note(volumes.reason().name());
            if (random.nextBoolean()) {
                become(held);
            } else {
                operation.deleteVolumes();
            }
        }

        private void persist(PersistenceMode mode) {
            spec.getPersistence().setMode(mode);
            spec.getPersistence().setSize(mode == PersistenceMode.None ? null : new Quantity("1Gi"));
        }

        private void become(Mode mode) {
            RedisClusterSpec example = example(mode).getSpec();
            spec.setMode(mode);
            spec.setShards(example.getShards());
            spec.setReplicas(example.getReplicas());
            spec.setCluster(example.getCluster());
            spec.setSentinel(example.getSentinel());
            spec.setConfig(example.getConfig());
        }

        private static RedisCluster example(Mode mode) {
            return mode == Mode.Cluster
                    ? Specs.sharded()
                    : mode == Mode.Sentinel ? Specs.sentinel() : Specs.standalone();
        }

        private void change() {
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    if (spec.getMode() != Mode.Standalone) {
                        spec.setReplicas((ClusterSpec.isSharded(cluster) ? 0 : 1) + random.nextInt(3));
                    }
                }
                case 2 -> spec.setVersion(VERSIONS.get(random.nextInt(VERSIONS.size())));
                case 3 -> {
                    if (ClusterSpec.isSharded(cluster)) {
                        spec.setShards(3 + random.nextInt(3));
                    } else {
                        spec.setConfig(Map.of("databases", String.valueOf(16 + random.nextInt(3))));
                    }
                }
                default ->
                    spec.setResources(new ResourceRequirementsBuilder()
                            .addToLimits("memory", new Quantity(128 + random.nextInt(3) + "Mi"))
                            .build());
            }
        }

        /** Leave for what was asked for before is leave for nothing else, and stays where it was written. */
        private void edited() {
            allowed = false;
            operation.edited();
            note("shards " + spec.getShards() + ", replicas " + spec.getReplicas() + ", version " + spec.getVersion()
                    + ", " + spec.getConfig() + ", "
                    + (spec.getResources() == null ? "" : spec.getResources().getLimits()));
        }

        private void look() {
            operation.reconcile();
            checkData();
            operation.redis.settle();
            checkData();
        }

        private void checkData() {
            if (allowed || !ClusterSpec.isPersistent(cluster) && ClusterSpec.evictsAnyKey(cluster)) {
                operation.redis.forgive();
            }
            assertThat(operation.redis.isKept())
                    .as("somebody has what was acknowledged after %s", operation.history)
                    .isTrue();
        }

        /** Lets the operator come to an end, and does what it asks for. */
        private void settleDown() {
            ClusterObservation observation = operation.settle(look -> checkData());
            for (int refusals = 0; !operation.isDone(observation); refusals++) {
                assertThat(refusals).as("refusals after %s", operation.history).isLessThan(5);
                takeAWayOut(observation);
                observation = operation.settle(look -> checkData());
            }
            assertThat(operation.redis.isComplete())
                    .as("clients find all after %s", operation.history)
                    .isTrue();
            operation.redis.write();
            copied = spec.getReplicas() > 0;
        }

        private void takeAWayOut(ClusterObservation observation) {
            if (spec.getVersion().equals(SimulatedSet.MISSING)) {
                // Said by RolloutFailed and PodsFailing.
                spec.setVersion(VERSIONS.get(random.nextInt(VERSIONS.size() - 1)));
                edited();
                return;
            }
            assertThat(observation.approvalNeeded())
                    .as(
                            "what a person can do after %s, %s",
                            operation.history, observation.plan().problems())
                    .isPresent();
            assertThat(copied)
                    .as("a person is asked though there were replicas, after %s", operation.history)
                    .isFalse();
            Problem held = observation.approvalNeeded().get();
            assertThat(held.approvals()).hasSize(1);
            if (ClusterSpec.isSharded(cluster) && random.nextBoolean()) {
                assertThat(held.message()).contains("Set replicas: 1");
                spec.setReplicas(1);
                edited();
                return;
            }
            ApprovalRequest approval = held.approvals().get(0);
            cluster.getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, approval.id()));
            allowed = true;
            note("allow to " + approval.what());
        }

        private void note(String what) {
            operation.history.add("[" + what + "]");
        }
    }
}
