package io.redtier.quarkus.deployment;

import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.ApplicationIndexBuildItem;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.logging.Logger;

/**
 * Fails the build for each of Redtier's annotations on a private method of a bean that the application declares and uses.
 * Quarkus intercepts final and static methods, and checks the classes of libraries itself.
 */
class PrivateMethodsProcessor {
    private static final Logger LOG = Logger.getLogger(PrivateMethodsProcessor.class);
    private static final List<DotName> ANNOTATIONS = List.of(
            DotName.createSimple(Locked.class),
            DotName.createSimple(RateLimited.class),
            DotName.createSimple(InvalidateTags.class));

    /** Returns whether this class reports a method's annotations, so that the method must have no interceptor binding. */
    static boolean reports(MethodInfo method, IndexView own) {
        return Modifier.isPrivate(method.flags())
                && !method.isSynthetic()
                && own.getClassByName(method.declaringClass().name()) != null;
    }

    /** Quarkus would fail at the first method, and suggest turning its check off. */
    @BuildStep
    AnnotationsTransformerBuildItem removeBindings(ApplicationIndexBuildItem own) {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenMethod(method -> reports(method, own.getIndex()))
                .transform(method -> method.remove(annotation -> ANNOTATIONS.contains(annotation.name()))));
    }

    @BuildStep
    void check(
            ApplicationIndexBuildItem own,
            CombinedIndexBuildItem all,
            ValidationPhaseBuildItem phase,
            BuildProducer<ValidationErrorBuildItem> errors) {
        Set<DotName> used = withSuperclasses(phase.getContext().beans(), all.getComputingIndex());
        for (DotName annotation : ANNOTATIONS) {
            for (AnnotationInstance use : own.getIndex().getAnnotations(annotation)) {
                if (use.target().kind() == AnnotationTarget.Kind.METHOD
                        && reports(use.target().asMethod(), own.getIndex())) {
                    MethodInfo method = use.target().asMethod();
                    String message = "@" + annotation.withoutPackagePrefix() + " does not work on "
                            + method.declaringClass().name() + "." + method.name()
                            + ": Quarkus does not intercept private methods; remove private, or remove the annotation";
                    if (used.contains(method.declaringClass().name())) {
                        errors.produce(new ValidationErrorBuildItem(new IllegalStateException(message)));
                    } else {
                        LOG.warn(message);
                    }
                }
            }
        }
    }

    private static Set<DotName> withSuperclasses(Iterable<BeanInfo> beans, IndexView index) {
        Set<DotName> classes = new HashSet<>();
        for (BeanInfo bean : beans) {
            ClassInfo type = bean.getImplClazz();
            while (type != null && classes.add(type.name())) {
                type = type.superName() == null ? null : index.getClassByName(type.superName());
            }
        }
        return classes;
    }
}
