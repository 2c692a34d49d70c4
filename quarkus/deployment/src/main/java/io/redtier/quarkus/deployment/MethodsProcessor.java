package io.redtier.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.InterceptorBindingRegistrarBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.arc.processor.InterceptorBindingRegistrar;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.redtier.quarkus.method.AnnotatedMethods;
import io.redtier.quarkus.method.CallKey;
import io.redtier.quarkus.method.LockedInterceptor;
import io.redtier.quarkus.method.RateLimitedInterceptor;
import io.redtier.quarkus.method.TransactionInterceptors;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.method.AnnotatedCalls;
import java.util.ArrayList;
import java.util.List;
import org.jboss.jandex.IndexView;

/** Has methods intercepted that are {@link RateLimited} or {@link Locked}, and refuses to build what they can't do. */
class MethodsProcessor {

    /** The annotations belong to no framework. */
    @BuildStep
    InterceptorBindingRegistrarBuildItem bindings() {
        return new InterceptorBindingRegistrarBuildItem(new InterceptorBindingRegistrar() {
            @Override
            public List<InterceptorBinding> getAdditionalBindings() {
                return List.of(
                        InterceptorBinding.of(RateLimited.class, member -> true),
                        InterceptorBinding.of(Locked.class, member -> true));
            }
        });
    }

    @BuildStep
    AdditionalBeanBuildItem interceptors() {
        return new AdditionalBeanBuildItem(
                AnnotatedMethods.class, RateLimitedInterceptor.class, LockedInterceptor.class);
    }

    @BuildStep
    void transactions(
            Capabilities capabilities,
            CombinedIndexBuildItem application,
            BuildProducer<AdditionalBeanBuildItem> beans) {
        if (capabilities.isPresent(Capability.TRANSACTIONS)
                && !application.getIndex().getAnnotations(Locked.class).isEmpty()) {
            beans.produce(new AdditionalBeanBuildItem(
                    TransactionInterceptors.Required.class,
                    TransactionInterceptors.RequiresNew.class,
                    TransactionInterceptors.NotSupported.class));
        }
    }

    @BuildStep
    void check(
            CombinedIndexBuildItem application,
            ValidationPhaseBuildItem phase,
            BuildProducer<ValidationErrorBuildItem> errors) {
        List<Throwable> found = new ArrayList<>();
        IndexView index = application.getIndex();
        ApplicationMethods.ofClassesWith(RateLimited.class, index).forEach(method -> {
            RateLimited limit = ApplicationMethods.annotation(RateLimited.class, method);
            if (limit != null) {
                collect(found, () -> CallKey.parse(limit.key(), method));
            }
        });
        ApplicationMethods.ofClassesWith(Locked.class, index).forEach(method -> {
            Locked lock = ApplicationMethods.annotation(Locked.class, method);
            if (lock != null) {
                collect(found, () -> CallKey.parse(lock.key(), method));
                collect(found, () -> {
                    AnnotatedCalls.check(lock, method);
                    IneffectiveAnnotations.reportIfDeferred(
                            Locked.class, method, "return a CompletionStage, or use Redtier.asyncLock in the method");
                });
            }
        });
        if (!found.isEmpty()) {
            errors.produce(new ValidationErrorBuildItem(found));
        }
    }

    private static void collect(List<Throwable> errors, Runnable check) {
        try {
            check.run();
        } catch (IllegalArgumentException | IllegalStateException e) {
            errors.add(e);
        }
    }
}
