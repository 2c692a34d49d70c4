package io.redtier.operator.webhook;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.HTTPHeader;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.LifecycleHandlerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.redtier.compiler.injection.PortRedirection;
import io.redtier.compiler.injection.SidecarAnnotations;
import io.redtier.compiler.injection.SidecarAnnotations.TrustedProxies;
import io.redtier.compiler.injection.SidecarNames;
import io.redtier.operator.PodParts;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.image.ProxyEnvironment;
import io.redtier.operator.image.SidecarImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The container of the sidecar as it is injected. Pure. */
final class SidecarContainer {
    /** What the chart's PodMonitor calls that port. */
    private static final String METRICS = "redtier-metrics";

    private static final String QUIET = "/health/quiet";
    /** Seconds; the other half of the usual 30 is the app's own. */
    private static final long LONGEST_WAIT = 15;

    private static final long DEFAULT_GRACE_SECONDS = 30;

    /** What jobs leave of the grace period, so that the app can exit and the sidecar can return them to their queues. */
    private static final long EXIT_SECONDS = 5;

    /** The largest number in a duration. */
    private static final long MAX_SECONDS = 99_999;

    private SidecarContainer() {}

    /**
     * The sidecar in front of an intercepted port.
     *
     * @param quietToken without which only the pod itself can ask whether no requests come any more
     */
    static Container of(
            PortRedirection redirection,
            SidecarAnnotations annotations,
            InjectionSettings settings,
            String quietToken) {
        return SidecarImage.container(SidecarNames.CONTAINER, settings)
                // A native sidecar: it starts before the app and ends after it.
                .withRestartPolicy("Always")
                .withEnv(environment(redirection, annotations, settings, quietToken))
                .withPorts(
                        redirection.port() == null
                                ? List.of()
                                : List.of(PodParts.port(redirection.port().getName(), SidecarNames.PROXY_PORT)))
                .addToPorts(PodParts.port(METRICS, SidecarNames.MANAGEMENT_PORT))
                .withStartupProbe(probe("/health/live", 1, 60))
                .withReadinessProbe(
                        probe(annotations.waitForPolicy() ? "/health/ready?policy=true" : "/health/ready", 5, 1))
                .withLivenessProbe(probe("/health/live", 10, 6))
                .editResources()
                .addToLimits(cpuLimit(redirection.container(), settings))
                .endResources()
                .build();
    }

    /** Gives the pod's sidecar the given resources, and fits the remaining defaults to them and to the namespace. */
    static void setResources(
            Pod pod,
            Container sidecar,
            ResourceRequirements given,
            NamespaceLimits limits,
            InjectionSettings settings) {
        sidecar.setResources(new ResourceRequirementsBuilder(sidecar.getResources())
                .addToRequests(given.getRequests())
                .addToLimits(given.getLimits())
                .build());
        new ResourceFit(limits, given, SidecarImage.fallback(settings)).applyTo(pod.getSpec(), sidecar.getName());
    }

    /** Only where the app has one, too. */
    private static Map<String, Quantity> cpuLimit(Container app, InjectionSettings settings) {
        if (app.getResources() == null
                || app.getResources().getLimits() == null
                || !app.getResources().getLimits().containsKey("cpu")) {
            return Map.of();
        }
        Quantity request = new Quantity(settings.cpuRequest());
        Quantity limit = new Quantity(settings.cpuLimit());
        return Map.of("cpu", request.getNumericalAmount().compareTo(limit.getNumericalAmount()) > 0 ? request : limit);
    }

    private static List<EnvVar> environment(
            PortRedirection redirection,
            SidecarAnnotations annotations,
            InjectionSettings settings,
            String quietToken) {
        List<EnvVar> environment = new ArrayList<>();
        if (redirection.port() != null) {
            environment.add(new EnvVar("REDTIER_LISTEN_PORT", Integer.toString(SidecarNames.PROXY_PORT), null));
            environment.add(new EnvVar(
                    SidecarNames.APP_PORT_VARIABLE,
                    Integer.toString(redirection.port().getContainerPort()),
                    null));
        }
        environment.add(new EnvVar("REDTIER_MANAGEMENT_PORT", Integer.toString(SidecarNames.MANAGEMENT_PORT), null));
        environment.add(new EnvVar("REDTIER_QUIET_TOKEN", quietToken, null));
        List<String> trusted = annotations.trustedProxies() == null
                ? TrustedProxies.of(settings.trustedProxies()).networks()
                : annotations.trustedProxies();
        if (!trusted.isEmpty()) {
            environment.add(new EnvVar("REDTIER_TRUSTED_PROXIES", String.join(",", trusted), null));
        }
        if (annotations.appProtocol() != null) {
            environment.add(new EnvVar("REDTIER_APP_PROTOCOL", annotations.appProtocol(), null));
        }
        if (annotations.sourceAddress() != null) {
            environment.add(new EnvVar("REDTIER_SOURCE_ADDRESS", annotations.sourceAddress(), null));
        }
        if (settings.logFormat() != ImageSettings.LogFormat.Text) {
            environment.add(
                    new EnvVar("REDTIER_LOG_FORMAT", settings.logFormat().name(), null));
        }
        environment.addAll(ProxyEnvironment.of(settings));
        return environment;
    }

    /**
     * Has an app that is to end serve until requests cease: a native sidecar ends after the app, and could pass on
     * nothing that still comes while others learn that the pod is being deleted. An app with a preStop hook of its own
     * keeps it.
     *
     * @param grace seconds that the pod has to end; null for Kubernetes' 30
     */
    static void letServeOn(Container app, Long grace) {
        addPreStop(app, grace, "");
    }

    /** Does the same as {@link #letServeOn}, and lets running jobs use most of the grace period. */
    static void letJobsFinish(Container app, Long grace) {
        long seconds = Math.max(0, Objects.requireNonNullElse(grace, DEFAULT_GRACE_SECONDS) - EXIT_SECONDS);
        addPreStop(app, grace, "&jobs=" + Math.min(seconds, MAX_SECONDS) + "s");
    }

    /** Returns the pod's termination grace period as a duration that the sidecar accepts. */
    static String gracePeriod(Pod pod) {
        long seconds =
                Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), DEFAULT_GRACE_SECONDS);
        return seconds <= MAX_SECONDS ? Math.max(0, seconds) + "s" : Math.min(seconds / 3600 + 1, MAX_SECONDS) + "h";
    }

    private static void addPreStop(Container app, Long grace, String parameters) {
        Lifecycle lifecycle = app.getLifecycle() == null ? new Lifecycle() : app.getLifecycle();
        if (lifecycle.getPreStop() == null) {
            long longest = Math.min(LONGEST_WAIT, Objects.requireNonNullElse(grace, DEFAULT_GRACE_SECONDS) / 2);
            lifecycle.setPreStop(new LifecycleHandlerBuilder()
                    .withNewHttpGet()
                    .withPath(QUIET + "?longest=" + longest + "s" + parameters)
                    .withNewPort(SidecarNames.MANAGEMENT_PORT)
                    .endHttpGet()
                    .build());
            app.setLifecycle(lifecycle);
        }
    }

    /**
     * Lets the hooks of the pod ask the sidecar whether it is quiet, also those that somebody wrote: a hook can't read the
     * sidecar's environment, and nothing else tells the kubelet from other pods on every network.
     */
    static void authorizeHooks(Pod pod, String quietToken) {
        Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .map(Container::getLifecycle)
                .filter(Objects::nonNull)
                .map(Lifecycle::getPreStop)
                .filter(Objects::nonNull)
                .map(LifecycleHandler::getHttpGet)
                .filter(SidecarContainer::asksWhetherQuiet)
                .forEach(action -> {
                    List<HTTPHeader> headers = new ArrayList<>(action.getHttpHeaders());
                    headers.add(new HTTPHeader("Authorization", "Bearer " + quietToken));
                    action.setHttpHeaders(headers);
                });
    }

    private static boolean asksWhetherQuiet(HTTPGetAction action) {
        return action != null
                && action.getPath() != null
                && action.getPath().startsWith(QUIET)
                && action.getPort() != null
                && Integer.toString(SidecarNames.MANAGEMENT_PORT)
                        .equals(String.valueOf(action.getPort().getValue()));
    }

    private static Probe probe(String path, int period, int failures) {
        return SidecarImage.probe(SidecarNames.MANAGEMENT_PORT, path, period, 3, failures);
    }
}
