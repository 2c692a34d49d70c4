package io.redtier.quarkus.deployment.devservices;

import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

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
         * {@code redtier/policies.json}. Applies only if no policy directory is configured or mounted, and the
         * properties declare no policies.
         */
        @WithDefault("true")
        boolean enabled();
    }
}
