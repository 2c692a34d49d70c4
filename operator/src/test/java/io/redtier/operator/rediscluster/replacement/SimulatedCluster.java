package io.redtier.operator.rediscluster.replacement;

import io.redtier.operator.rediscluster.observation.ClusterState;
import java.time.Duration;

/** A model of Redis with its clients and its operator, on which {@link PlannedChanges} run. */
public interface SimulatedCluster {

    SimulatedPods pods();

    SimulatedKubernetes kubernetes();

    /** Returns the number of Kubernetes nodes. */
    int nodes();

    /** Returns the Kubernetes node on which a pod runs, or ran last. */
    int nodeOf(String pod);

    void changeTemplate();

    /** Edits the spec, and changes the template so that new pods have a volume. */
    void addPersistence();

    /** Continues the preStop hook of a pod, and returns whether the hook has ended. */
    boolean runPreStopHook(String pod, Duration elapsed);

    /** Stops the process of a terminating pod, and deletes the pod. */
    void remove(String pod);

    /** Erases the volume of a pod that does not exist. */
    void eraseVolume(String pod);

    void create(String pod, int node);

    /** Lets time pass and clients write. */
    void passTime();

    ClusterState reconcile();

    /** Fails unless clients can read every acknowledged write. */
    void checkData();

    AssertionError failure(String problem);
}
