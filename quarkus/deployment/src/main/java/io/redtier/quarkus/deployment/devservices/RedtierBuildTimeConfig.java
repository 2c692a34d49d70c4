package io.redtier.quarkus.deployment.devservices;

import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.List;
import java.util.Optional;

/** Build-time settings. */
@ConfigMapping(prefix = "quarkus.redtier")
@ConfigRoot(phase = ConfigPhase.BUILD_TIME)
public interface RedtierBuildTimeConfig {
    /** Redis in dev mode and tests. */
    DevServices devservices();

    /** Redis in dev mode and tests. */
    interface DevServices {
        /**
         * Whether dev mode and tests start an in-memory Redis with the policies from the resource
         * {@code redtier/policies.json} or {@code redtier/policies.yaml}, or from {@code manifests}. Applies only if no
         * policy directory is configured or mounted. Without {@code manifests}, policies in the properties disable it too.
         */
        @WithDefault("true")
        boolean enabled();

        /**
         * Files and directories of Kubernetes manifests with the policies, relative to the module's directory. They need
         * the dependency {@code io.redtier:redtier-testkit-yaml} with the scope {@code provided}.
         */
        Optional<List<String>> manifests();

        /** The workload whose policies apply, if the manifests target several. */
        Optional<String> workload();

        /** The namespace of the manifests that name none. */
        @WithDefault("default")
        String namespace();
    }
}
