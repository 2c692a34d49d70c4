package io.redtier.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.FeatureBuildItem;
import io.quarkus.smallrye.health.deployment.spi.HealthBuildItem;
import io.redtier.quarkus.beans.PolicyChanges;
import io.redtier.quarkus.beans.RedtierProducer;
import io.redtier.quarkus.beans.RedtierSettings;
import io.redtier.quarkus.context.SmallRyePropagation;

/** Gives every application its {@link io.redtier.runtime.Redtier}. */
class RedtierProcessor {
    static final String FEATURE = "redtier";

    @BuildStep
    FeatureBuildItem feature() {
        return new FeatureBuildItem(FEATURE);
    }

    @BuildStep
    AdditionalBeanBuildItem beans() {
        return AdditionalBeanBuildItem.builder()
                .setUnremovable()
                .addBeanClasses(
                        RedtierProducer.class, RedtierSettings.class, PolicyChanges.class, SmallRyePropagation.class)
                .build();
    }

    /** By name, because other applications lack the OpenTelemetry API. */
    @BuildStep
    void tracing(Capabilities capabilities, BuildProducer<AdditionalBeanBuildItem> beans) {
        if (capabilities.isPresent(Capability.OPENTELEMETRY_TRACER)) {
            beans.produce(AdditionalBeanBuildItem.unremovableOf("io.redtier.quarkus.tracing.TracingProducer"));
        }
    }

    /** By name, since applications without quarkus-smallrye-health lack what it extends; Quarkus leaves it out there. */
    @BuildStep
    HealthBuildItem health() {
        return new HealthBuildItem("io.redtier.quarkus.health.RedtierHealthCheck", true);
    }
}
