package io.redtier.operator.webhook;

import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.operator.DaemonThreads;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Answers API servers on threads of its own: on the event loops of everything else the answers of the Kubernetes client
 * are read, and whatever holds one of them up would let pods start without their sidecar. Runs in all operators, not
 * only in the leader. Thread-safe.
 */
@ApplicationScoped
public class WebhookServer {

    private static final Logger LOG = Logger.getLogger(WebhookServer.class);
    private static final int EVENT_LOOPS = 2;
    private static final int MAX_CONNECTIONS = 1024;
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
    /** Longer than API servers keep a connection that they don't use. */
    private static final int IDLE_SECONDS = 300;
    /** How long API servers may go on asking an operator that ends. */
    private static final Duration FAREWELL = Duration.ofSeconds(3);

    private static final int BEFORE_OTHERS = 1;
    private static final int AFTER_OTHERS = 10_000;

    private final InjectionRoute route;
    private final InjectionSettings.WebhookSettings settings;
    private final String host;
    private final WebhookConnections connections = new WebhookConnections(MAX_CONNECTIONS);
    private final ScheduledExecutorService keeper =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("webhook-keeper"));

    private Vertx vertx;
    private volatile HttpServer server;
    private volatile ServerCertificate served;
    private volatile ServerCertificate managed;
    private volatile String problem = "the admission webhook has not responded yet";
    private volatile Instant end;

    public WebhookServer(
            InjectionRoute route, InjectionSettings settings, @ConfigProperty(name = "quarkus.http.host") String host) {
        this.route = route;
        this.settings = settings.webhook();
        this.host = host;
    }

    void start(@Observes StartupEvent event) {
        if (settings.port().isPresent()) {
            vertx = Vertx.vertx(new VertxOptions()
                    .setEventLoopPoolSize(EVENT_LOOPS)
                    .setWorkerPoolSize(1)
                    .setInternalBlockingPoolSize(1)
                    .setFileSystemOptions(
                            new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
            ScheduledFuture<?> unused =
                    keeper.scheduleWithFixedDelay(this::keep, 0, BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Why API servers get no answer; empty if they do, or are not to ask here. */
    public Optional<String> problem() {
        return settings.port().isEmpty() || served != null ? Optional.empty() : Optional.of(problem);
    }

    /** Sets the certificate that the operator manages, with its key, both in PEM. */
    void present(String certificate, String key) {
        managed = new ServerCertificate(Buffer.buffer(certificate), Buffer.buffer(key));
        if (served == null) {
            keeper.execute(this::keep);
        }
    }

    /** Whether the files hold something that it can't serve with. */
    boolean hasTrouble() {
        return !problem.isEmpty();
    }

    /**
     * Takes up a certificate that is not served yet, which the first one is, too. What fails is tried again the next
     * time.
     */
    private void keep() {
        try {
            ServerCertificate found =
                    settings.certificateNamespace().isPresent() ? managed : ServerCertificate.read(settings);
            if (found == null) {
                problem = "the admission webhook has no certificate yet; if this lasts, see the operator's log";
                return;
            }
            if (!found.equals(served)) {
                take(found);
                LOG.infof(
                        "The admission webhook is listening on port %d",
                        settings.port().getAsInt());
            }
            problem = "";
        } catch (IOException | RuntimeException e) {
            String message = "the admission webhook cannot serve with the certificate "
                    + (managed == null ? settings.certificate() : CertificateStore.SECRET) + ": " + e;
            if (!message.equals(problem)) {
                LOG.errorf(
                        "%s. Will retry%s",
                        message, served == null ? "" : "; the previous certificate stays in use until then");
            }
            problem = message;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void take(ServerCertificate found) throws IOException, InterruptedException {
        serve(found);
        try {
            WebhookSelfTest.run(vertx, reachable(), settings.port().getAsInt(), found);
            served = found;
        } finally {
            if (served != null && !served.equals(found)) {
                serve(served);
            }
        }
    }

    private void serve(ServerCertificate certificate) throws IOException {
        try {
            Future<?> done = server == null
                    ? vertx.deployVerticle(
                            () -> new Listener(certificate), new DeploymentOptions().setInstances(EVENT_LOOPS))
                    : server.updateSSLOptions(new SSLOptions().setKeyCertOptions(certificate.identity()));
            done.toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    private String reachable() throws IOException {
        return InetAddress.getByName(host).isAnyLocalAddress()
                ? InetAddress.getLoopbackAddress().getHostAddress()
                : host;
    }

    /** One event loop; connections are shared out among them. */
    private final class Listener extends AbstractVerticle {

        private final ServerCertificate certificate;

        Listener(ServerCertificate certificate) {
            this.certificate = certificate;
        }

        @Override
        public void start(Promise<Void> started) {
            Router router = Router.router(vertx);
            router.route().handler(this::sayGoodbye);
            route.addTo(router);
            vertx.createHttpServer(new HttpServerOptions()
                            .setSsl(true)
                            .setKeyCertOptions(certificate.identity())
                            .setIdleTimeout(IDLE_SECONDS))
                    .connectionHandler(connections)
                    .requestHandler(router)
                    .listen(settings.port().getAsInt(), host)
                    .onSuccess(listening -> server = listening)
                    .<Void>mapEmpty()
                    .onComplete(started);
        }

        /** An API server that keeps its connection would ask an operator that has ended. */
        private void sayGoodbye(RoutingContext context) {
            if (end != null) {
                context.response().putHeader("Connection", "close");
            }
            context.next();
        }
    }

    void beginToStop(@Observes @Priority(BEFORE_OTHERS) ShutdownEvent event) {
        end = Instant.now().plus(FAREWELL);
    }

    /** Last, for the next operator is not to wait for it. */
    void stop(@Observes @Priority(AFTER_OTHERS) ShutdownEvent event) throws InterruptedException {
        if (vertx != null) {
            TimeUnit.MILLISECONDS.sleep(
                    Math.max(0, Duration.between(Instant.now(), end).toMillis()));
        }
        close();
    }

    /** Answers nobody any more. */
    void close() {
        keeper.shutdownNow();
        if (vertx != null) {
            vertx.close();
        }
    }

    /** A certificate and its key as they are in their files. Immutable. */
    record ServerCertificate(Buffer certificate, Buffer key) {

        /** @throws IOException if they can't be read, or are being exchanged for others at this moment */
        static ServerCertificate read(InjectionSettings.WebhookSettings settings) throws IOException {
            ServerCertificate found = readOnce(settings);
            if (!found.equals(readOnce(settings))) {
                throw new IOException(settings.certificate() + " is being replaced");
            }
            return found;
        }

        private static ServerCertificate readOnce(InjectionSettings.WebhookSettings settings) throws IOException {
            return new ServerCertificate(
                    Buffer.buffer(Files.readAllBytes(Path.of(settings.certificate()))),
                    Buffer.buffer(Files.readAllBytes(Path.of(settings.key()))));
        }

        /** For the one who shows it. */
        PemKeyCertOptions identity() {
            return new PemKeyCertOptions().addCertValue(certificate).addKeyValue(key);
        }

        /** For a client that trusts nobody else. */
        PemTrustOptions trust() {
            return new PemTrustOptions().addCertValue(certificate);
        }
    }
}
