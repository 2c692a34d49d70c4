package io.redtier.operator.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.injection.SidecarAnnotations.TrustedProxies;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.threads.SharedExecutor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Routes of the webhook: {@code POST /inject} for pods that may start without what they ask for, and
 * {@code /required/...} for those that may not. Any pod can call them, so all work in progress is bounded, and
 * shared between the callers and between the namespaces that one caller names.
 */
@ApplicationScoped
public class InjectionRoute {
    private static final Logger LOG = Logger.getLogger(InjectionRoute.class);
    public static final String PATH = "/inject";
    /** What follows is for people: API servers put it into the message of a pod that is not created. */
    private static final String REQUIRED = "/required/*";

    private static final long BYTES_IN_PROGRESS = 16 << 20;

    /** An API server does not wait longer for the whole review. */
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(10);

    /** One namespace gets one thread, and one caller two. */
    private static final int REVIEW_THREADS = 3;

    private static final int LIMITS_THREADS = 16;

    /** Without the limits in time, the sidecar keeps its defaults. If admission rejects them, the pod's controller retries. */
    private static final Duration LIMITS_TIMEOUT = Duration.ofMillis(500);

    private final AdmissionReviews reviews;
    private final NamespaceLimitsCache limits;
    private final JobOwners jobOwners;

    private final InjectionSettings settings;
    private final CallerBudget bytes = new CallerBudget(BYTES_IN_PROGRESS);
    private final SharedExecutor workers = new SharedExecutor("webhook-review", REVIEW_THREADS);
    private final SharedExecutor limitReaders = new SharedExecutor("webhook-limits", LIMITS_THREADS);

    /** What a review needs from the API server. The parsed review is not kept meanwhile, because it is large. */
    private record Lookups(
            String namespace, CompletableFuture<NamespaceLimits> limits, CompletableFuture<JobOwner> owner) {}

    public InjectionRoute(
            AdmissionReviews reviews, NamespaceLimitsCache limits, JobOwners jobOwners, InjectionSettings settings) {
        this.jobOwners = jobOwners;
        this.limits = limits;
        this.reviews = reviews;
        this.settings = settings;
    }

    /** On the port of everything else, whose TLS {@code QUARKUS_HTTP_SSL_*} configures. */
    void register(@Observes Router router) {
        TrustedProxies.of(settings.trustedProxies())
                .mistakes()
                .forEach(mistake -> LOG.warnf(
                        "REDTIER_INJECTION_TRUSTED_PROXIES (chart value injection.trustedProxies): %s."
                                + " Sidecars ignore this entry.",
                        mistake));
        addTo(router);
    }

    void addTo(Router router) {
        router.post(PATH).handler(InjectionRoute::requireTls).handler(context -> review(context, false));
        router.post(REQUIRED).handler(InjectionRoute::requireTls).handler(context -> review(context, true));
    }

    /** API servers ask in no other way; on the port of probes and metrics anybody might. */
    private static void requireTls(RoutingContext context) {
        if (context.request().isSSL()) {
            context.next();
        } else {
            context.response().setStatusCode(403).end("admission reviews require TLS; use https");
        }
    }

    private void review(RoutingContext context, boolean mayDeny) {
        Context eventLoop = context.vertx().getOrCreateContext();
        ReviewExchange exchange = new ReviewExchange(context.request(), bytes);
        exchange.receive(BODY_TIMEOUT)
                .onSuccess(received -> Future.fromCompletionStage(process(exchange, mayDeny), eventLoop)
                        .onSuccess(exchange::answer)
                        .onFailure(failure -> reject(exchange, failure)));
    }

    private CompletableFuture<String> process(ReviewExchange exchange, boolean mayDeny) {
        return workers.submit(exchange.caller(), "", () -> lookUp(exchange))
                .thenCompose(found -> CompletableFuture.allOf(found.limits(), found.owner())
                        .thenCompose(done -> workers.submit(
                                exchange.caller(), found.namespace(), () -> answer(exchange, mayDeny, found))));
    }

    private Lookups lookUp(ReviewExchange exchange) {
        try {
            String body = exchange.body();
            ReviewSize.check(body);
            JsonNode request = AdmissionReviews.request(body);
            Optional<String> namespace = AdmissionReviews.namespace(request);
            return new Lookups(
                    namespace.orElse(""),
                    namespace
                            .map(name -> limitsOf(exchange.caller(), name))
                            .orElseGet(() -> CompletableFuture.completedFuture(NamespaceLimits.NONE)),
                    jobOwners.find(exchange.caller(), request));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private CompletableFuture<NamespaceLimits> limitsOf(String caller, String namespace) {
        return limits.known(namespace)
                .orElseGet(() -> limitReaders.submit(caller, namespace, () -> limits.get(namespace)))
                .orTimeout(LIMITS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> NamespaceLimits.NONE);
    }

    private String answer(ReviewExchange exchange, boolean mayDeny, Lookups found) {
        try {
            return reviews.answer(
                    exchange.body(),
                    mayDeny,
                    found.limits().join(),
                    found.owner().join());
        } catch (JsonProcessingException e) {
            throw new CompletionException(e);
        }
    }

    private static void reject(ReviewExchange exchange, Throwable failure) {
        LOG.debugf(failure, "Rejected a review from %s", exchange.caller());
        if (failure.getCause() instanceof ReviewSize.ExceededException exceeded) {
            exchange.reject(413, exceeded.getMessage());
        } else {
            exchange.reject(400, "send an AdmissionReview of admission.k8s.io/v1");
        }
    }
}
