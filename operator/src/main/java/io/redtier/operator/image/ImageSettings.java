package io.redtier.operator.image;

import io.smallrye.config.WithDefault;
import java.util.List;
import java.util.Optional;

/**
 * The settings of every container that runs the sidecar image. Their released variables are {@code REDTIER_INJECTION_*}, so
 * the configuration mapping of the webhook provides them. Immutable.
 */
public interface ImageSettings {

    @WithDefault("docker.io/redtier/sidecar:2.0.0-SNAPSHOT")
    String image();

    /** The image pull Secrets, separated by commas. They must exist in each namespace that runs the image. */
    Optional<List<String>> imagePullSecrets();

    /** Whether containers run as user 1001. Otherwise the cluster or the pod chooses the user, as OpenShift requires. */
    @WithDefault("true")
    boolean fixedUser();

    @WithDefault("50m")
    String cpuRequest();

    @WithDefault("96Mi")
    String memoryRequest();

    @WithDefault("192Mi")
    String memoryLimit();

    /** The CPU limit, which is set only if the app has one or the namespace requires one. */
    @WithDefault("1")
    String cpuLimit();

    @WithDefault("Text")
    LogFormat logFormat();

    /** Plain text, or one JSON object per line. */
    enum LogFormat {
        Text,
        Json
    }

    /** The proxy through which sidecars and rate limit services download signing keys. */
    Optional<String> httpsProxy();

    /** The hosts that are reached without that proxy, separated by commas. */
    Optional<String> noProxy();

    TracingSettings tracing();

    /** The operator's address rule, which relays and backup Jobs inherit. */
    Optional<String> egress();
}
