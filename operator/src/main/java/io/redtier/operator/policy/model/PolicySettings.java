package io.redtier.operator.policy.model;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** How policies are published; environment {@code REDTIER_POLICY_*}. Immutable. */
@ConfigMapping(prefix = "redtier.policy")
public interface PolicySettings {

    /** How often a document in Redis is compared with what it should be. */
    @WithDefault("30s")
    Duration verifyEvery();

    /** The pause between two passes over the keys of a Redis that policies use; a third of this with budgets. */
    @WithDefault("30s")
    Duration sampleEvery();

    /** How often the backlogs of queues and write-behind caches are read. */
    @WithDefault("10s")
    Duration backlogEvery();

    /** The pause after a first failed attempt to reach a primary; doubles with each further one. */
    @WithDefault("1s")
    Duration retryFirst();

    /** The longest such pause. */
    @WithDefault("30s")
    Duration retryMax();

    /** How long the deletion of a policy waits for a Redis that can't be reached. */
    @WithDefault("60s")
    Duration giveUpAfter();

    /** The longest that a workload's user waits for instances to load the document that does not need it any more. */
    @WithDefault("5m")
    Duration userGrace();

    /**
     * How long rights outlast a change that moves data to another key prefix or RedisCluster: instances of earlier
     * libraries do not say what they still have to end there.
     */
    @WithDefault("5m")
    Duration moveGrace();

    /**
     * The longest that a workload's user waits for instances to end what they began on a RedisCluster that their policy
     * left.
     */
    @WithDefault("24h")
    Duration moveGraceMax();

    /** How often the operator checks whether the missing CRD of a targeted route has been installed. */
    @WithDefault("5s")
    Duration crdCheck();

    /** How many policies of one namespace are read; the newest wait. */
    @WithDefault("2000")
    int namespacePolicies();

    /** How many bytes the specs of these may have together. */
    @WithDefault("8388608")
    long namespaceBytes();

    /** How many bytes of instances' reports are kept for one namespace. */
    @WithDefault("16777216")
    long namespaceReports();

    /** The longest that the first look at all objects may take when the operator starts. */
    @WithDefault("2m")
    Duration startTimeout();
}
