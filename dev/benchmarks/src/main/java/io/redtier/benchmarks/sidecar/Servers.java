package io.redtier.benchmarks.sidecar;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Processes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The programs that are compared, each a process of its own on a free loopback port. To be closed. */
public final class Servers implements AutoCloseable {
    /** Start of cached paths that nginx limits nobody on. */
    static final String UNLIMITED = "/near/unlimited-";

    private final Path folder;
    private final Path sidecar;
    private final Path javaHome;
    private final Processes processes;
    private final Map<String, Integer> managementPorts = new HashMap<>();

    /**
     * @param folder  for their files
     * @param sidecar the sidecar's jar
     */
    public Servers(Path folder, Path sidecar) {
        this(folder, sidecar, Path.of(System.getProperty("java.home")));
    }

    /** Runs the sidecars with the Java in {@code javaHome}. */
    Servers(Path folder, Path sidecar, Path javaHome) {
        this.javaHome = javaHome;
        this.folder = folder;
        this.sidecar = sidecar;
        this.processes = new Processes(folder);
    }

    /** @param pid of the process */
    public record Server(int port, long pid) {}

    Server origin() throws IOException {
        int port = Processes.freePort();
        String classPath = System.getProperty("java.class.path");
        return start(
                "origin",
                port,
                port,
                Map.of(),
                Processes.java("-Xmx64m", "-cp", classPath, HttpOrigin.class.getName(), "" + port));
    }

    /**
     * Started as in a pod.
     *
     * @param document its policies, or null
     */
    Server sidecar(String name, Server app, PolicyDocument document) throws IOException {
        return sidecar(name, app, document, sidecar, Map.of());
    }

    public Path jar() {
        return sidecar;
    }

    /** Starts the sidecar of any jar, with more variables. Another jar than {@link #jar} runs on the benchmark's Java. */
    public Server sidecar(String name, Server app, PolicyDocument document, Path sidecar, Map<String, String> more)
            throws IOException {
        Path home = sidecar.equals(this.sidecar) ? javaHome : Path.of(System.getProperty("java.home"));
        return sidecar(name, app, document, sidecar, home, more);
    }

    /** Starts the sidecar of any jar with the Java in {@code home}. */
    Server sidecar(String name, Server app, PolicyDocument document, Path sidecar, Path home, Map<String, String> more)
            throws IOException {
        int port = Processes.freePort();
        int management = Processes.freePort();
        Path policies = Files.createDirectories(folder.resolve(name));
        if (document != null) {
            Files.write(policies.resolve("policies.json"), PolicyDocuments.write(document));
        }
        Map<String, String> environment = new HashMap<>(more);
        environment.putAll(Map.of(
                "MALLOC_ARENA_MAX",
                "1",
                "MALLOC_TRIM_THRESHOLD_",
                "131072",
                "REDTIER_APP_PORT",
                "" + app.port(),
                "REDTIER_LISTEN_HOST",
                "127.0.0.1",
                "REDTIER_LISTEN_PORT",
                "" + port,
                "REDTIER_MANAGEMENT_PORT",
                "" + management,
                "REDTIER_DRAIN",
                "1s",
                "REDTIER_POLICY_DIR",
                policies.toString(),
                "REDTIER_BINDING_DIR",
                policies.toString()));
        managementPorts.put(name, management);
        return start(
                name,
                port,
                management,
                environment,
                List.of(
                        home.resolve("bin/java").toString(),
                        "@" + sidecar.resolveSibling("jvm.options"),
                        "-Djava.library.path=" + sidecar.resolveSibling("native"),
                        "-jar",
                        sidecar.toString()));
    }

    /** Replaces the policy document of sidecars, and waits until they use it and are connected to its Redis. */
    public void apply(Collection<String> names, PolicyDocument document) throws IOException {
        for (String name : names) {
            Path next = Files.write(folder.resolve(name).resolve("next"), PolicyDocuments.write(document));
            Files.move(next, next.resolveSibling("policies.json"), StandardCopyOption.ATOMIC_MOVE);
        }
        for (String name : names) {
            for (int attempt = 0; !uses(name, document); attempt++) {
                if (attempt == 600) {
                    throw new IOException(
                            name + " has not loaded its policies: " + Files.readString(processes.log(name)));
                }
                Pause.millis(50);
            }
        }
    }

    private boolean uses(String name, PolicyDocument document) throws IOException {
        URI ready = URI.create("http://127.0.0.1:" + managementPorts.get(name) + "/health/ready");
        try (InputStream body = ready.toURL().openStream()) {
            JsonNode health = new ObjectMapper().readTree(body);
            return health.path("generation").asLong() == document.generation()
                    && document.clusters().keySet().stream()
                            .allMatch(cluster ->
                                    health.path("clusters").path(cluster).asBoolean());
        }
    }

    /**
     * With a cache for {@code /cached/} and {@code /near/}, and limits for each user that are never reached but for {@link
     * #UNLIMITED}. It also caches {@code /pages/}, without a limit, and sends those with sendfile.
     */
    public Server nginx(String program, Server app) throws IOException {
        int port = Processes.freePort();
        Path home = Files.createDirectories(folder.resolve("nginx"));
        Path conf = home.resolve("nginx.conf");
        String temporary = "";
        for (String kind : List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) {
            temporary += kind + "_temp_path " + home.resolve(kind) + ";\n";
        }
        Files.writeString(
                conf, """
                user %5$s;
                daemon off;
                worker_processes auto;
                pid %1$s/nginx.pid;
                error_log %1$s/error.log;
                events { worker_connections 1024; }
                http {
                  access_log off;
                  %2$s
                  limit_req_zone $http_x_user_id zone=users:10m rate=1000000r/s;
                  proxy_cache_path %1$s/cache keys_zone=pages:10m;
                  upstream app { server 127.0.0.1:%3$s; keepalive 64; }
                  server {
                    listen 127.0.0.1:%4$s;
                    keepalive_requests 100000000;
                    proxy_http_version 1.1;
                    proxy_set_header Connection "";
                    proxy_set_header X-Forwarded-For $remote_addr;
                    proxy_cache_valid 200 1h;
                    proxy_cache_lock on;
                    location / {
                      limit_req zone=users burst=1000000 nodelay;
                      proxy_pass http://app;
                    }
                    location ~ ^/(cached|near)/ {
                      limit_req zone=users burst=1000000 nodelay;
                      proxy_pass http://app;
                      proxy_cache pages;
                    }
                    location /pages/ {
                      sendfile on;
                      proxy_pass http://app;
                      proxy_cache pages;
                    }
                    location ^~ %6$s {
                      proxy_pass http://app;
                      proxy_cache pages;
                    }
                  }
                }
                """.formatted(home, temporary, app.port(), port, System.getProperty("user.name"), UNLIMITED));
        return start(
                "nginx",
                port,
                port,
                Map.of(),
                List.of(program, "-e", home + "/error.log", "-p", home.toString(), "-c", conf.toString()));
    }

    private Server start(String name, int port, int answers, Map<String, String> environment, List<String> command)
            throws IOException {
        return new Server(port, processes.start(name, answers, environment, command));
    }

    @Override
    public void close() {
        processes.close();
    }
}
