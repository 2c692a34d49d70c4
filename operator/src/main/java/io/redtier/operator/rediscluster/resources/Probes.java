package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.redtier.operator.rediscluster.rollout.DeferredSettings;
import java.util.Map;

/**
 * The probes of Redis pods and sentinel pods. Each run costs an exec in the container runtime, so the probes run
 * infrequently, and {@code probe.sh} repeats a failed check itself. They are one of the {@link DeferredSettings}: a
 * StatefulSet from a version before 0.3.0 keeps its frequent probes until its pod template changes anyway. Pure.
 */
final class Probes {

    private static final String SETTING = "probes";
    private static final String INFREQUENT = "infrequent";

    /** The deferred settings of a new pod template. */
    static final Map<String, String> SETTINGS = Map.of(SETTING, INFREQUENT);

    // The deadlines in probe.sh depend on these periods.
    private static final int READINESS_PERIOD_SECONDS = 12;
    private static final int LIVENESS_PERIOD_SECONDS = 60;

    /** Covers the repeated checks of one period, and a last check that waits for replies. */
    private static final int READINESS_TIMEOUT_SECONDS = 20;

    /** Two timeouts in a row restart Redis, so a Kubernetes node that is merely overloaded must not cause them. */
    private static final int LIVENESS_TIMEOUT_SECONDS = 45;

    private static final int FREQUENT_TIMEOUT_SECONDS = 5;

    private Probes() {}

    /** Returns a probe of the versions before 0.3.0, which {@link #put} replaces. */
    static Probe frequent(String check, String component, int periodSeconds, int failures) {
        return probe(periodSeconds, FREQUENT_TIMEOUT_SECONDS, failures, check, component);
    }

    /** Writes the infrequent probes into the pod template if the settings ask for them. */
    static StatefulSet put(StatefulSet set, Map<String, String> settings) {
        if (!INFREQUENT.equals(settings.get(SETTING))) {
            return set;
        }
        String component =
                set.getSpec().getTemplate().getSpec().getContainers().get(0).getName();
        return new StatefulSetBuilder(set)
                .editSpec()
                .editTemplate()
                .editSpec()
                .editFirstContainer()
                .withReadinessProbe(
                        probe(READINESS_PERIOD_SECONDS, READINESS_TIMEOUT_SECONDS, 1, "ready", component, INFREQUENT))
                .withLivenessProbe(
                        probe(LIVENESS_PERIOD_SECONDS, LIVENESS_TIMEOUT_SECONDS, 2, "live", component, INFREQUENT))
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static Probe probe(int periodSeconds, int timeoutSeconds, int failures, String... arguments) {
        return new ProbeBuilder()
                .withNewExec()
                .withCommand(PodSpecs.script("probe.sh"))
                .addToCommand(arguments)
                .endExec()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(timeoutSeconds)
                .withFailureThreshold(failures)
                .build();
    }
}
