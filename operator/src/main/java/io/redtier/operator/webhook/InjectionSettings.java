package io.redtier.operator.webhook;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** What is put into pods; environment {@code REDTIER_INJECTION_*}. Immutable. */
@ConfigMapping(prefix = "redtier.injection")
public interface InjectionSettings {

    /** The image of the sidecar. */
    @WithDefault("docker.io/redtier/sidecar:0.3.0-SNAPSHOT")
    String image();

    /**
     * Secrets by which nodes pull that image, separated by commas; each namespace with injected pods has to have them.
     */
    Optional<List<String>> imagePullSecrets();

    /** Whether sidecars run as user 1001; if not, as whom the cluster or the pod says, which OpenShift wants. */
    @WithDefault("true")
    boolean fixedUser();

    /** CPU that a sidecar requests, a quantity. */
    @WithDefault("50m")
    String cpuRequest();

    /** Memory that a sidecar requests, a quantity. */
    @WithDefault("96Mi")
    String memoryRequest();

    /** Memory that a sidecar may use, a quantity. */
    @WithDefault("192Mi")
    String memoryLimit();

    /**
     * CPU that a sidecar may use whose app has such a limit, too, a quantity: a quota may ask for one of every
     * container.
     */
    @WithDefault("1")
    String cpuLimit();

    /**
     * Networks whose {@code X-Forwarded-For} sidecars believe, unless a pod says otherwise; CIDRs separated by commas.
     */
    @WithDefault(NONE)
    String trustedProxies();

    /** An empty text is no value for the configuration. */
    String NONE = "none";

    /** How sidecars log: {@code Text}, or {@code Json} for an object a line. */
    @WithDefault("Text")
    LogFormat logFormat();

    /** Those that a sidecar knows. */
    enum LogFormat {
        Text,
        Json
    }

    /** The proxy through which sidecars and rate limit services download signing keys. */
    Optional<String> httpsProxy();

    /** The hosts that are reached without that proxy, separated by commas. */
    Optional<String> noProxy();

    /** Whether pods that were started without their sidecar are evicted, one at a time, unless they say otherwise. */
    @WithDefault("false")
    boolean evictWithoutSidecar();

    /** The operator's address rule, which relays and backup Jobs inherit. */
    Optional<String> egress();

    WebhookSettings webhook();

    /** Where API servers ask for the sidecar, besides the port of {@code quarkus.http}. */
    interface WebhookSettings {

        /** Without one nobody is answered there. */
        OptionalInt port();

        /** The file with the certificate, in PEM. */
        @WithDefault("/etc/redtier/webhook/tls.crt")
        String certificate();

        /** The file with its key, in PEM. */
        @WithDefault("/etc/redtier/webhook/tls.key")
        String key();
    }
}
