package io.redtier.kubectl.gateway;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.policy.RouteKind;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Runs Traefik, nginx and Caddy with the generated wiring, on a dedicated loopback address. Each gateway has one site for each
 * policy, on a separate port, and forwards to the same app.
 */
final class RealGateways implements AutoCloseable {
    private static final Path PROGRAMS = Path.of(
                    Optional.ofNullable(System.getenv("REDTIER_STATE")).orElse("../.redtier"), "tools/gateways")
            .toAbsolutePath();

    enum Gateway {
        TRAEFIK("traefik"),
        NGINX("nginx"),
        /** Real nginx, with the snippets placed as in the template of ingress-nginx 1.15 (rootfs/etc/nginx/template). */
        INGRESS_NGINX("nginx"),
        CADDY("caddy");

        private final String program;

        Gateway(String program) {
            this.program = program;
        }

        Path program() {
            return PROGRAMS.resolve(program);
        }
    }

    private final String host = "127.202." + ThreadLocalRandom.current().nextInt(1, 250) + "."
            + ThreadLocalRandom.current().nextInt(1, 250);
    private final Path directory;
    private final String app;
    private final List<GatewayPolicy> sites;
    private final Set<Gateway> started = EnumSet.noneOf(Gateway.class);
    private final List<Process> processes = new ArrayList<>();

    /** @param sites policies of different namespaces */
    RealGateways(Path directory, String app, List<GatewayPolicy> sites) {
        this.directory = directory;
        this.app = app;
        this.sites = sites;
    }

    /** Returns the address of a site, and starts its gateway on first use. Skips the test if the program is missing. */
    InetSocketAddress site(Gateway gateway, GatewayPolicy policy) {
        boolean installed = Files.isExecutable(gateway.program());
        assumeTrue(
                installed || gateway != Gateway.TRAEFIK, "no traefik here; ./redtier test installs it with micromamba");
        assumeInstalled(installed, "no " + gateway.program + " here; ./redtier test fetches it");
        InetSocketAddress address = new InetSocketAddress(host, port(gateway, policy));
        if (started.add(gateway)) {
            Process process = start(gateway);
            eventually(gateway + " serves requests")
                    .failFast(() -> {
                        if (!process.isAlive()) {
                            throw new AssertionError(Files.readString(log(gateway)));
                        }
                    })
                    .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                    // Traefik answers 404 until it has loaded its routers.
                    .until(
                            () -> Exchange.send(host, address, "GET /", List.of("Host: ready"), 0)
                                    .status(),
                            seen -> seen != 404);
        }
        return address;
    }

    private int port(Gateway gateway, GatewayPolicy policy) {
        return 18_000 + 10 * gateway.ordinal() + sites.indexOf(policy);
    }

    private Path log(Gateway gateway) {
        return directory.resolve(gateway + ".log");
    }

    private Process start(Gateway gateway) {
        try {
            Path home = Files.createDirectory(directory.resolve(gateway.name()));
            List<String> command = new ArrayList<>(List.of(gateway.program().toString()));
            command.addAll(
                    switch (gateway) {
                        case TRAEFIK -> traefik(home);
                        case NGINX, INGRESS_NGINX -> nginx(gateway, home);
                        case CADDY -> caddy(home);
                    });
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log(gateway).toFile());
            builder.environment().clear();
            builder.environment()
                    .putAll(Map.of("HOME", home.toString(), "REDTIER_FALLBACK_PORT", "" + ReservedPorts.next()));
            Process process = builder.start();
            processes.add(process);
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> traefik(Path home) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "--global.checkNewVersion=false",
                "--global.sendAnonymousUsage=false",
                "--providers.file.directory=" + home));
        for (GatewayPolicy site : sites) {
            String name = site.namespace();
            arguments.add("--entryPoints." + name + ".address=" + host + ":" + port(Gateway.TRAEFIK, site));
            for (String network : site.requests().trustedProxies()) {
                arguments.add("--entryPoints." + name + ".forwardedHeaders.trustedIPs=" + network);
            }
            Files.writeString(
                    home.resolve(name + "-wiring.yaml"),
                    TraefikWiring.file(site).text());
            Files.writeString(home.resolve(name + ".yaml"), """
                http:
                  routers:
                    %1$s: {rule: "PathPrefix(`/`)", entryPoints: [%1$s], middlewares: [redtier-ratelimit-%1$s], service: %1$s}
                    %1$s-grpc:
                      rule: Header(`Content-Type`, `application/grpc`)
                      entryPoints: [%1$s]
                      middlewares: [redtier-ratelimit-%1$s%3$s]
                      service: %1$s
                  services:
                    %1$s: {loadBalancer: {servers: [{url: "http://%2$s"}]}}
                """.formatted(
                            name, app, site.names(RouteKind.GRPCRoute).isEmpty() ? "" : "-grpc"));
        }
        return arguments;
    }

    private List<String> nginx(Gateway gateway, Path home) throws IOException {
        String servers = sites.stream()
                .map(site -> "server {\nlisten %s:%s;\n%s}\n"
                        .formatted(
                                host,
                                port(gateway, site),
                                gateway == Gateway.NGINX ? nginxServer(site) : ingressServer(site)))
                .collect(Collectors.joining());
        Files.writeString(home.resolve("nginx.conf"), """
            daemon off;
            master_process off;
            pid nginx.pid;
            events {}
            http {
              access_log off;
              types { text/html html; }
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              upstream redtier { server %s; keepalive 8; }
              %s
            }
            """.formatted(sites.get(0).http(), servers));
        return List.of("-e", "stderr", "-p", home + "/", "-c", "nginx.conf");
    }

    /** The last site uses keepalive connections. */
    private String nginxServer(GatewayPolicy site) {
        String upstream = sites.indexOf(site) == sites.size() - 1 ? "redtier" : null;
        return NginxWiring.server(site, upstream).text() + """
            location / { client_max_body_size 8m; proxy_pass http://%1$s; }
            location /api/redirected { try_files /missing /api/target; }
            location /forbidden { deny all; }
            """.formatted(app);
    }

    private String ingressServer(GatewayPolicy site) {
        ExistingObjects ingress = Printed.existing("""
            kind: Ingress
            metadata:
              namespace: %s
              name: shop
              annotations: {nginx.ingress.kubernetes.io/configuration-snippet: "if ($http_x_blocked) { return 410; }"}
            """.formatted(site.namespace()));
        JsonNode annotations = EdgePolicy.parse(
                        IngressNginxWiring.of(site, ingress, null).text())
                .at("/metadata/annotations");
        List<String> values = List.of(
                        "server-snippet", "auth-snippet", "auth-url", "auth-response-headers", "configuration-snippet")
                .stream()
                .map(name -> annotations
                        .required("nginx.ingress.kubernetes.io/" + name)
                        .asText())
                .toList();
        return """
            %1$s
            location = /_external-auth {
              internal;
              proxy_intercept_errors off;
              proxy_pass_request_body off;
              proxy_set_header Content-Length "";
              proxy_set_header X-Forwarded-For $remote_addr;
              client_max_body_size 8m;
              %2$s
              proxy_http_version 1.1;
              set $target "%3$s";
              proxy_pass $target;
            }
            location / {
              auth_request /_external-auth;
              auth_request_set $authHeader0 $upstream_http_redtier_counted;
              proxy_set_header '%4$s' $authHeader0;
              client_max_body_size 8m;
              %5$s
              proxy_pass http://%6$s;
            }
            """.formatted(values.get(0), values.get(1), values.get(2), values.get(3), values.get(4), app);
    }

    private List<String> caddy(Path home) throws IOException {
        StringBuilder caddyfile = new StringBuilder("{\nadmin off\nauto_https off\n}\n");
        for (GatewayPolicy site : sites) {
            Files.writeString(
                    home.resolve(site.namespace()), CaddyWiring.of(site).text());
            caddyfile.append("""
                import %1$s
                http://:%2$s {
                  bind %3$s
                  import redtier-%1$s
                  rewrite /api/redirected /rewritten
                  handle {
                    reverse_proxy %4$s
                  }
                }
                """.formatted(site.namespace(), port(Gateway.CADDY, site), host, app));
        }
        Files.writeString(home.resolve("Caddyfile"), caddyfile);
        return List.of("run", "--config", "Caddyfile", "--adapter", "caddyfile");
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
