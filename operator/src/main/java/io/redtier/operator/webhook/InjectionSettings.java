package io.redtier.operator.webhook;

import io.redtier.compiler.injection.SidecarAnnotations;
import io.redtier.operator.image.ImageSettings;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Optional;
import java.util.OptionalInt;

/** What is put into pods; environment {@code REDTIER_INJECTION_*}. Immutable. */
@ConfigMapping(prefix = "redtier.injection")
public interface InjectionSettings extends ImageSettings {

    /**
     * Networks whose {@code X-Forwarded-For} sidecars believe, unless a pod says otherwise; CIDRs separated by commas.
     */
    @WithDefault(NONE)
    String trustedProxies();

    /** An empty text is no value for the configuration. */
    String NONE = SidecarAnnotations.TrustedProxies.NONE;

    /** Whether pods that were started without their sidecar are evicted, one at a time, unless they say otherwise. */
    @WithDefault("false")
    boolean evictWithoutSidecar();

    WebhookSettings webhook();

    /** Where API servers ask for the sidecar, besides the port of {@code quarkus.http}. */
    interface WebhookSettings {

        /** Without one nobody is answered there. */
        OptionalInt port();

        /** The operator's namespace, if the operator creates and renews the certificate. The files are then not read. */
        Optional<String> certificateNamespace();

        /** The file with the certificate, in PEM. */
        @WithDefault("/etc/redtier/webhook/tls.crt")
        String certificate();

        /** The file with its key, in PEM. */
        @WithDefault("/etc/redtier/webhook/tls.key")
        String key();
    }
}
