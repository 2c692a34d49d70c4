package io.redtier.operator.leaderelection;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.config.ExecutorServiceManager;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DefaultContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.controller.ControllerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceDeleteEvent;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.namespaces.WatchedNamespaces;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The controllers of the operator, which can be started and stopped as often as the Lease comes and goes. Not
 * thread-safe, but for {@link #areHealthy}.
 */
@ApplicationScoped
public class Controllers {

    /** Those that are waited for end within a few seconds: no node and no API server is waited for longer. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final long PACE_MILLIS = 20;

    /** The only one that the Service of a primary waits for. */
    private static final String FIRST = "rediscluster";

    private static final Set<String> PACKAGES = Set.of(
            "io.redtier.operator.externalredis",
            "io.redtier.operator.policy",
            "io.redtier.operator.rediscluster",
            "io.redtier.operator.status");

    /** The SDK keeps these, and has them told of everything that is to be forgotten. */
    private static final List<Class<?>> KEPT = List.of(Reconciler.class, DependentResource.class, Condition.class);

    /** Where people install the definitions, those of these controllers may be missing, which came later than the others. */
    private static final Map<String, Class<? extends HasMetadata>> LATER =
            Map.of("externalredis", ExternalRedis.class, "redisbackup", RedisBackup.class);

    private final Operator operator;
    private final BeanManager beans;
    private final Fence fence;
    private final WatchedNamespaces namespaces;
    /** Names of controllers without a definition. */
    private volatile Set<String> missing = Set.of();

    public Controllers(Operator operator, BeanManager beans, Fence fence, WatchedNamespaces namespaces) {
        this.operator = operator;
        this.beans = beans;
        this.fence = fence;
        this.namespaces = namespaces;
    }

    /** Each starts to reconcile when its informers are in sync; returns when all do. */
    void start() {
        startThreads();
        missing = LATER.entrySet().stream()
                .filter(later -> !operator.getKubernetesClient().supports(later.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
        started().forEach(controller -> {
            limitNamespaces(controller);
            controller.start();
            if (isFirst(controller)) {
                awaitFirstReconciliation(controller);
            }
        });
        started().forEach(this::reportUnobserved);
    }

    /**
     * Not on this thread, which follows the Lease: the client has no end for a write that it repeats when the fence has
     * closed, until {@link #stop} interrupts it.
     */
    @SuppressWarnings("unchecked")
    private <P extends HasMetadata> void reportUnobserved(Controller<P> controller) {
        if (controller.getReconciler() instanceof LeadershipAware<?> reconciler) {
            List<P> unseen = known(controller)
                    .filter(object -> isUnseen(controller, object))
                    .toList();
            operator.getConfigurationService()
                    .getExecutorServiceManager()
                    .cachingExecutorService()
                    .execute(() -> unseen.forEach(object ->
                            ((LeadershipAware<P>) reconciler).reportUnobserved(object, context(controller, object))));
        }
    }

    /** Right after the start: later it may be the second look. */
    private static boolean isUnseen(Controller<?> controller, HasMetadata object) {
        return controller.getEventProcessor().isUnderProcessing(ResourceID.fromResource(object));
    }

    private static <P extends HasMetadata> Context<P> context(Controller<P> controller, P object) {
        return new DefaultContext<>(null, controller, object, false, false);
    }

    /**
     * The SDK's {@code changeNamespaces} works only on a running controller, and a controller does not start while one of
     * its namespaces is forbidden. All informers of a controller read this set when they start.
     */
    private void limitNamespaces(Controller<?> controller) {
        Set<String> watched = controller.getConfiguration().getInformerConfig().getNamespaces();
        if (!namespaces.isEverywhere() && !watched.equals(Set.copyOf(namespaces.active()))) {
            watched.addAll(namespaces.active());
            watched.retainAll(namespaces.active());
        }
    }

    private void startThreads() {
        ConfigurationService configuration = operator.getConfigurationService();
        ExecutorServiceManager threads = configuration.getExecutorServiceManager();
        // The SDK creates the manager in a started state, and a started manager keeps its threads.
        threads.scheduledExecutorService().shutdownNow();
        threads.stop(Duration.ZERO);
        threads.start(ConfigurationService.newOverriddenConfigurationService(
                configuration,
                overrider -> overrider.withExecutorService(
                        ReconciliationThreads.create(configuration.concurrentReconciliationThreads()))));
    }

    /** On a busy machine what the others begin with would hold it up. */
    private static void awaitFirstReconciliation(Controller<?> controller) {
        List<? extends HasMetadata> known = known(controller).toList();
        long end = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (System.nanoTime() - end < 0 && known.stream().anyMatch(object -> isUnseen(controller, object))) {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Warm-up while another process is the leader: syncs the first controller's informers and reconciles one object
     * without changes; forgets both then.
     */
    void warmUp() {
        startThreads();
        fence.allowReads(true);
        try {
            started().filter(Controllers::isFirst).forEach(this::warmUp);
        } finally {
            fence.allowReads(false);
            stop();
        }
    }

    @SuppressWarnings("unchecked")
    private <P extends HasMetadata> void warmUp(Controller<P> controller) {
        limitNamespaces(controller);
        controller.start(false);
        if (controller.getReconciler() instanceof LeadershipAware<?> reconciler) {
            known(controller)
                    .filter(object -> !Placeholder.is(object))
                    .findFirst()
                    .ifPresent(object -> ((LeadershipAware<P>) reconciler).warmUp(object, context(controller, object)));
        }
    }

    private static <P extends HasMetadata> Stream<P> known(Controller<P> controller) {
        ControllerEventSource<P> source = controller.getEventSourceManager().getControllerEventSource();
        return source.isRunning() ? source.list() : Stream.empty();
    }

    private static boolean isFirst(Controller<?> controller) {
        return FIRST.equals(controller.getConfiguration().getName());
    }

    /**
     * Returns when nothing works any more and nothing is remembered: another operator acts before this one does again.
     * Closes the fence.
     *
     * @throws IllegalStateException if something still works
     */
    void stop() {
        ExecutorServiceManager threads = operator.getConfigurationService().getExecutorServiceManager();
        List<Controller<? extends HasMetadata>> all = all();
        // First, so that nothing begins that is not known then: the SDK would take it for under way for ever.
        all.forEach(controller -> controller.getEventProcessor().stop());
        List<Runnable> forgetting = all.stream().map(Controllers::forget).toList();
        // Before the informers stop: their caches are empty then, and a reconciliation would take everything for
        // deleted.
        Reconciliations.end(threads.reconcileExecutorService(), threads.workflowExecutorService(), fence, PATIENCE);
        all.forEach(Controller::stop);
        threads.scheduledExecutorService().shutdownNow();
        threads.stop(Duration.ZERO);
        forgetting.forEach(Runnable::run);
        destroyBeans();
    }

    /**
     * Takes note of what a controller knows, and lets it forget that later, as if everything had been deleted: the SDK
     * would never again reconcile what was under way when it was stopped.
     */
    private static <P extends HasMetadata> Runnable forget(Controller<P> controller) {
        List<P> known = known(controller).toList();
        return () -> known.forEach(object -> {
            controller.getEventSourceManager().broadcastOnResourceEvent(ResourceAction.DELETED, object, null);
            controller
                    .getEventProcessor()
                    .handleEvent(new ResourceDeleteEvent(
                            ResourceAction.DELETED, ResourceID.fromResource(object), object, false));
        });
    }

    /** {@return whether all that has to be watched is} */
    boolean areHealthy() {
        return started()
                .noneMatch(controller -> controller.getControllerHealthInfo().hasUnhealthyEventSources());
    }

    private Stream<Controller<? extends HasMetadata>> started() {
        return all().stream()
                .filter(controller -> !namespaces.isNowhere())
                .filter(controller ->
                        !missing.contains(controller.getConfiguration().getName()));
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private List<Controller<? extends HasMetadata>> all() {
        return (List) operator.getRegisteredControllers().stream()
                .map(Controller.class::cast)
                .sorted(Comparator.comparing(controller -> !isFirst((Controller<?>) controller)))
                .toList();
    }

    /**
     * Destroys the beans of the controllers, and with them all that they remember. Each is created anew when it is used
     * next. To be called while no controller works.
     */
    private void destroyBeans() {
        AlterableContext context = (AlterableContext) beans.getContext(ApplicationScoped.class);
        remembering().forEach(context::destroy);
    }

    private Stream<Bean<?>> remembering() {
        return beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .filter(bean -> bean.getScope().equals(ApplicationScoped.class))
                .filter(bean -> PACKAGES.stream().anyMatch(bean.getBeanClass().getPackageName()::startsWith))
                .filter(bean -> KEPT.stream().noneMatch(kept -> kept.isAssignableFrom(bean.getBeanClass())));
    }
}
