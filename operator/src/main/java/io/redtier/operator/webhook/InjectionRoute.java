package io.redtier.operator.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.redtier.compiler.injection.SidecarAnnotations.TrustedProxies;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;

/**
 * Routes of the webhook: {@code POST /inject} for pods that may start without what they ask for, and
 * {@code /required/...} for those that may not. Event loops call it, so it only computes.
 */
@ApplicationScoped
public class InjectionRoute {
    private static final Logger LOG = Logger.getLogger(InjectionRoute.class);
    public static final String PATH = "/inject";
    /** What follows is for people: API servers put it into the message of a pod that is not created. */
    private static final String REQUIRED = "/required/*";
    /** Kubernetes' own limit of an object in a request. */
    private static final long MAX_BODY = 3 << 20;

    /** Without the limits in time, the sidecar keeps its defaults. If admission rejects them, the pod's controller retries. */
    private static final Duration LIMITS_TIMEOUT = Duration.ofMillis(500);

    private final AdmissionReviews reviews;
    private final NamespaceLimitsCache limits;
    private final JobOwners jobOwners;

    private final InjectionSettings settings;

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
        BodyHandler body = BodyHandler.create(false).setBodyLimit(MAX_BODY);
        // Routes of their own: bodies are read by the first handler of one.
        router.post(PATH).handler(InjectionRoute::requireTls);
        router.post(REQUIRED).handler(InjectionRoute::requireTls);
        router.post(PATH).handler(body).handler(context -> review(context, false));
        router.post(REQUIRED).handler(body).handler(context -> review(context, true));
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
        JsonNode request = request(context);
        CompletableFuture<NamespaceLimits> found = AdmissionReviews.namespace(request)
                .map(name -> limits.getOrNone(name, LIMITS_TIMEOUT))
                .orElseGet(() -> CompletableFuture.completedFuture(NamespaceLimits.NONE));
        Context eventLoop = context.vertx().getOrCreateContext();
        Future.fromCompletionStage(jobOwners.find(request), eventLoop)
                .onSuccess(owner -> Future.fromCompletionStage(found, eventLoop)
                        .onSuccess(ofNamespace -> answer(context, mayDeny, ofNamespace, owner)));
    }

    private static JsonNode request(RoutingContext context) {
        try {
            return AdmissionReviews.request(context.body().asString());
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return MissingNode.getInstance(); // the answer reports the invalid review
        }
    }

    private void answer(RoutingContext context, boolean mayDeny, NamespaceLimits found, JobOwner owner) {
        try {
            context.response()
                    .putHeader("Content-Type", "application/json")
                    .end(reviews.answer(context.body().asString(), mayDeny, found, owner));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            context.response().setStatusCode(400).end("send an AdmissionReview of admission.k8s.io/v1");
        }
    }
}
