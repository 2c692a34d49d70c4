package io.redtier.operator.webhook;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.leaderelection.KubernetesClients;
import io.redtier.operator.rediscluster.tls.KeyedCertificate;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** Supplies the webhook with the certificate that the operator manages, if no certificate is mounted. */
@ApplicationScoped
public class CertificateRenewal {

    private static final Logger LOG = Logger.getLogger(CertificateRenewal.class);
    private static final int AFTER_THE_SERVER = 3000;
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration AFTER_CONFLICT = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final InjectionSettings.WebhookSettings settings;
    private final WebhookServer server;
    private final Config config;
    private final Clock clock;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("webhook-certificate"));

    private KubernetesClient client;
    private String problem = "";

    public CertificateRenewal(InjectionSettings settings, WebhookServer server, Config config, Clock clock) {
        this.settings = settings.webhook();
        this.server = server;
        this.config = config;
        this.clock = clock;
    }

    void start(@Observes @Priority(AFTER_THE_SERVER) StartupEvent event) {
        if (settings.port().isPresent() && settings.certificateNamespace().isPresent()) {
            client = KubernetesClients.unfenced(config, TIMEOUT);
            CertificateStore store =
                    new CertificateStore(client, settings.certificateNamespace().get());
            ScheduledFuture<?> unused =
                    thread.scheduleWithFixedDelay(() -> renew(store), 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void renew(CertificateStore store) {
        try {
            synchronizeAndPresent(store);
            problem = "";
        } catch (RuntimeException e) {
            boolean conflict = e instanceof KubernetesClientException failure
                    && failure.getCode() == HttpURLConnection.HTTP_CONFLICT;
            if (thread.isShutdown()) {
                return;
            }
            if (conflict) {
                // Another pod was faster. This pod is not ready until it has read that certificate.
                ScheduledFuture<?> unused =
                        thread.schedule(() -> renew(store), AFTER_CONFLICT.toMillis(), TimeUnit.MILLISECONDS);
            } else if (!problem.equals(e.toString())) {
                problem = e.toString();
                LOG.warnf(
                        "Cannot update the webhook certificate in Secret %s, or its CA in MutatingWebhookConfiguration"
                                + " %s: %s. Will retry; if access is denied, restore the Role and the ClusterRole %s",
                        CertificateStore.SECRET, CertificateStore.NAME, e.getMessage(), CertificateStore.SECRET);
            }
        }
    }

    /** A pod that cannot publish a new CA still serves with the certificate that API servers trust. */
    private void synchronizeAndPresent(CertificateStore store) {
        try {
            store.synchronize(clock.instant());
        } finally {
            store.presented().ifPresent(presented -> {
                KeyedCertificate certificate = presented.server();
                server.present(certificate.certificate(), certificate.key());
            });
        }
    }

    void stop(@Observes ShutdownEvent event) {
        thread.shutdownNow();
        if (client != null) {
            client.close();
        }
    }
}
