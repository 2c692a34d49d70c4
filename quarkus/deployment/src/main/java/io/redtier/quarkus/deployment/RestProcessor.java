package io.redtier.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.resteasy.reactive.spi.ContainerRequestFilterBuildItem;
import io.quarkus.resteasy.reactive.spi.ContainerResponseFilterBuildItem;
import io.quarkus.resteasy.reactive.spi.ExceptionMapperBuildItem;
import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.RedisUnavailableException;

/** Limits the requests of applications with quarkus-rest. Names its classes, which only they can load. */
class RestProcessor {
    private static final String HTTP = "io.redtier.quarkus.http.";
    private static final String FILTER = HTTP + "RateLimitFilter";

    /** Before the application's own filters: who is over a limit costs no work of theirs. */
    private static final int BEFORE_FILTERS = 4900;

    /** Later than the application's own mappers, which win. */
    private static final int AFTER_MAPPERS = 5100;

    @BuildStep
    void limits(
            Capabilities capabilities,
            BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<ContainerRequestFilterBuildItem> requests,
            BuildProducer<ContainerResponseFilterBuildItem> responses,
            BuildProducer<ExceptionMapperBuildItem> mappers) {
        if (!capabilities.isPresent(Capability.RESTEASY_REACTIVE)) {
            return;
        }
        beans.produce(AdditionalBeanBuildItem.unremovableOf(HTTP + "RequestLimits"));
        if (capabilities.isPresent(Capability.SMALLRYE_HEALTH)) {
            beans.produce(AdditionalBeanBuildItem.unremovableOf(HTTP + "ProbeLimits"));
        }
        requests.produce(new ContainerRequestFilterBuildItem.Builder(FILTER)
                .setPriority(BEFORE_FILTERS)
                .setRegisterAsBean(true)
                .build());
        responses.produce(new ContainerResponseFilterBuildItem.Builder(FILTER)
                .setRegisterAsBean(true)
                .build());
        mappers.produce(mapper("RateLimitedMapper", RateLimitedException.class));
        mappers.produce(mapper("LockNotAcquiredMapper", LockNotAcquiredException.class));
        mappers.produce(mapper("LoadRejectedMapper", LoadRejectedException.class));
        mappers.produce(mapper("RedisUnavailableMapper", RedisUnavailableException.class));
    }

    private static ExceptionMapperBuildItem mapper(String name, Class<? extends Throwable> failure) {
        return new ExceptionMapperBuildItem(HTTP + name, failure.getName(), AFTER_MAPPERS, true);
    }
}
