package io.redtier.quarkus.deployment.devservices;

import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** Settings of builds. */
@ConfigMapping(prefix = "quarkus.redtier")
@ConfigRoot(phase = ConfigPhase.BUILD_TIME)
public interface RedtierBuildTimeConfig {
    /** Redis in dev mode and tests. */
    DevServices devservices();

    /** Redis in dev mode and tests. */
    interface DevServices {
        /**
         * Whether dev mode and tests get a Redis in memory, with the policies of {@code redtier/policies.json} among the
         * resources, if no policy directory is configured or mounted, and the properties declare no policies.
         */
        @WithDefault("true")
        boolean enabled();
    }
}
