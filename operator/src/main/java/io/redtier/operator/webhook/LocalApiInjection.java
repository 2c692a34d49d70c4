package io.redtier.operator.webhook;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.compiler.injection.LocalApiAnnotations;
import io.redtier.compiler.injection.PortRedirection;
import io.redtier.compiler.injection.SidecarNames;
import io.redtier.runtime.protocol.Sha256;
import java.util.ArrayList;
import java.util.List;

/** Turns on the local API and the delivery of jobs in a pod that is being injected. */
final class LocalApiInjection {
    private static final String JOB_TOKEN = "REDTIER_JOB_TOKEN";
    private static final String JOB_PORT = "REDTIER_JOB_PORT";

    private LocalApiInjection() {}

    /** @param podSecret a random string that no other pod has */
    static void apply(Pod pod, Container sidecar, String podSecret) {
        LocalApiAnnotations asked = LocalApiAnnotations.of(pod);
        if (!asked.enabled()) {
            return;
        }
        List<Container> apps = PortRedirection.appContainers(pod);
        set(sidecar, "REDTIER_API_PORT", Integer.toString(SidecarNames.API_PORT));
        apps.forEach(app -> set(app, "REDTIER_API_URL", "http://127.0.0.1:" + SidecarNames.API_PORT));
        if (asked.queues().isEmpty()) {
            return;
        }
        set(sidecar, "REDTIER_JOB_QUEUES", String.join(",", asked.queues()));
        if (asked.jobPort() != null) {
            set(sidecar, JOB_PORT, asked.jobPort().toString());
        }
        if (asked.pathPrefix() != null) {
            set(sidecar, "REDTIER_JOB_PATH_PREFIX", asked.pathPrefix());
        }
        String token = jobToken(podSecret);
        set(sidecar, JOB_TOKEN, token);
        set(sidecar, "REDTIER_GRACE_PERIOD", SidecarContainer.gracePeriod(pod));
        Integer jobPort = asked.jobPort() != null
                ? asked.jobPort()
                : PortRedirection.of(pod).port().getContainerPort();
        for (Container app : apps) {
            set(app, JOB_PORT, jobPort.toString());
            set(app, JOB_TOKEN, token);
            SidecarContainer.letJobsFinish(app, pod.getSpec().getTerminationGracePeriodSeconds());
        }
        // The sidecar gets SIGTERM only after the app, but its hook runs first, also if the app has a hook of its own.
        sidecar.setLifecycle(new LifecycleBuilder()
                .withNewPreStop()
                .withNewHttpGet()
                .withPath("/health/quiet?longest=0s&exit=true")
                .withNewPort(SidecarNames.MANAGEMENT_PORT)
                .endHttpGet()
                .endPreStop()
                .build());
    }

    /** The app gets a token that does not reveal the pod's secret, which also authorizes the hooks. */
    private static String jobToken(String podSecret) {
        return Sha256.hex("jobs " + podSecret, 16);
    }

    /** Replaces a variable of the same name in its place, so that later variables can still refer to it. */
    private static void set(Container container, String name, String value) {
        EnvVar variable = new EnvVar(name, value, null);
        List<EnvVar> environment = new ArrayList<>(container.getEnv());
        environment.replaceAll(other -> name.equals(other.getName()) ? variable : other);
        if (!environment.contains(variable)) {
            environment.add(variable);
        }
        container.setEnv(environment);
    }
}
