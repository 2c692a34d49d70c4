package io.redtier.kubectl.gateway;

import static io.redtier.testredis.Programs.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.gateway.GatewayPolicy.Pods;
import io.redtier.kubectl.gateway.GatewayPolicy.Target;
import io.redtier.kubectl.gateway.RealGateways.Gateway;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.runtime.document.LimitPlans;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Puts awkward text into every field that reaches a printed configuration. {@code -Dseed} selects other texts. */
class AwkwardTextIT {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int CASES = 40;
    private static final String PLAIN = "plaintext";
    private static final List<String> PIECES = List.of(
            "\n",
            "\r",
            "\u2028",
            "\u2029",
            "\u0085",
            "\t",
            "\0",
            "\u001b",
            "\u007f",
            "\ufeff",
            "\ufffe",
            " ",
            "\"",
            "'",
            "\\",
            "`",
            "#",
            " #",
            ": ",
            "- ",
            "\n---\n",
            "{",
            "}",
            "{{",
            "{$HOME}",
            "$uri",
            "[",
            "]",
            ";",
            "*",
            "&a",
            "!",
            "|",
            "%s",
            "é",
            "\ud83d\ude00",
            "no",
            "y",
            "~",
            "010",
            "1e3",
            "\noutside: the comment\n",
            "\n}\nreturn 200;\n",
            "<<EOF",
            "x".repeat(5000));

    private final Random random = new Random(SEED);

    @TempDir
    Path directory;

    private String awkward() {
        return random.ints(1 + random.nextInt(4), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    /** A host that begins with * and a header named * have a meaning of their own. */
    private static GatewayPolicy policy(String namespace, String text) {
        ServiceAddress address = new ServiceAddress("localhost", 8080);
        FailureMode failure = new FailureMode(true, text);
        return new GatewayPolicy(
                namespace,
                text,
                Stream.of(RouteKind.values())
                        .map(kind -> new Target(kind, text))
                        .toList(),
                List.of("h" + text),
                List.of(new Pods(text, Map.of(text, text))),
                address,
                address,
                new CheckedRequests(List.of("z" + text), List.of(429), List.of("10.0.0.0/8"), 5),
                failure,
                new FailureMode(false, text));
    }

    private static ExistingObjects existing(String text) {
        ObjectNode ingress = (ObjectNode) EdgePolicy.parse("{kind: Ingress, metadata: {namespace: shop}}");
        ingress.withObject("/metadata")
                .put("name", text)
                .putObject("annotations")
                .put("nginx.ingress.kubernetes.io/configuration-snippet", "a" + text + ";\n")
                .put("nginx.ingress.kubernetes.io/server-snippet", "a" + text + ";\n")
                .put("traefik.ingress.kubernetes.io/router.middlewares", "a" + text + "z");
        ObjectNode security = (ObjectNode) EdgePolicy.parse("{kind: SecurityPolicy, metadata: {namespace: shop}}");
        security.withObject("/metadata").put("name", text);
        security.withArray("/spec/targetRefs")
                .addObject()
                .put("kind", "GRPCRoute")
                .put("name", text);
        return Printed.existing(List.of(ingress, security));
    }

    private static List<Wiring> yaml(String text) {
        GatewayPolicy policy = policy("shop", text);
        ExistingObjects existing = existing(text);
        return List.of(
                TraefikWiring.objects(policy, existing),
                TraefikWiring.file(policy),
                IngressNginxWiring.of(policy, existing, null),
                EnvoyGatewayWiring.of(policy, existing),
                IstioWiring.of(policy, existing, false),
                ContourWiring.of(policy, existing));
    }

    private static List<JsonNode> parsed(Wiring wiring) {
        return Stream.concat(Printed.objects(wiring).stream(), Stream.of(Printed.examples(wiring)))
                .filter(node -> !node.isMissingNode())
                .toList();
    }

    @Test
    void yamlHasTheSameStructureAndTheExactText() {
        List<Wiring> plain = yaml(PLAIN);
        for (int i = 0; i < CASES; i++) {
            String text = awkward();
            String quoted = TextNode.valueOf(text).toString();
            String json = quoted.substring(1, quoted.length() - 1);
            List<Wiring> printed = yaml(text);
            for (int gateway = 0; gateway < plain.size(); gateway++) {
                assertThat(parsed(printed.get(gateway)).toString())
                        .as("seed %s, case %s", SEED, i)
                        .isEqualTo(parsed(plain.get(gateway)).toString().replace(PLAIN, json));
            }
            assertThat(printed.get(1).text()).as("Traefik expands templates").doesNotContain("{{");
        }
    }

    @Test
    void aPlanHeaderThatIsNoHeaderNameIsLeftOut() {
        EdgePolicy edge = EdgePolicy.plain("shop");
        Wiring without = ContourWiring.of(edge.read(), Printed.FORBIDDEN);
        List<LimitPlans.Plan> plans = List.of(new LimitPlans.Plan("pro", 100, null, null));

        edge.plans(
                "edge/per-ip",
                new LimitPlans(LimitPlans.Source.Header, "x-plan\u2028outside: the comment\u2028#", plans));

        assertThat(ContourWiring.of(edge.read(), Printed.FORBIDDEN)).isEqualTo(without);
    }

    @Test
    void valuesThatNginxAndCaddyTakeUnquotedAreRejectedUnlessTheyAreOneWord() {
        List<Function<String, Object>> readers = List.of(
                text -> policy(text, PLAIN),
                text -> ServiceAddress.parse("--address", text + ":80"),
                text -> NginxWiring.server(policy("shop", PLAIN), text));
        for (int i = 0; i < CASES; i++) {
            String text = "a" + awkward();
            for (Function<String, Object> reader : readers) {
                try {
                    assertThat(reader.apply(text)).isNotNull();
                    assertThat(text).as("seed %s, case %s", SEED, i).matches("[\\w.-]+");
                } catch (PluginFailure e) {
                    assertThat(e).hasMessageContaining("is not a valid");
                }
            }
        }
    }

    @Test
    void nginxReadsTheSameDirectives() throws Exception {
        String awkward = nginx(i -> awkward());

        assertThat(withoutComments(awkward)).as("seed %s", SEED).isEqualTo(withoutComments(nginx(i -> PLAIN)));
        Files.writeString(directory.resolve("nginx.conf"), """
            pid nginx.pid;
            events {}
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              %s
            }
            """.formatted(awkward));
        run(Gateway.NGINX, "-t", "-e", "stderr", "-p", directory + "/", "-c", "nginx.conf");
    }

    private static String nginx(IntFunction<String> text) {
        return IntStream.range(0, CASES)
                .mapToObj(i -> "server {\nlisten unix:nginx.sock;\nserver_name s" + i + ";\n"
                        + NginxWiring.server(policy("shop", text.apply(i)), null)
                                .text() + "}\n")
                .collect(Collectors.joining());
    }

    private static List<String> withoutComments(String text) {
        return Stream.of(text.split("\\R", -1))
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Test
    void caddyAdaptsTheSameConfiguration() throws Exception {
        String plain = caddy(i -> PLAIN);

        assertThat(caddy(i -> awkward())).as("seed %s", SEED).isEqualTo(plain).contains("/check/forward-auth");
        run(Gateway.CADDY, "validate", "--config", "Caddyfile", "--adapter", "caddyfile");
    }

    private String caddy(IntFunction<String> text) throws IOException, InterruptedException {
        StringBuilder file = new StringBuilder("{\nadmin off\nauto_https off\n}\n");
        for (int i = 0; i < CASES; i++) {
            file.append(CaddyWiring.of(policy("n" + i, text.apply(i))).text())
                    .append("http://s%1$s.test:8000 {\nimport redtier-n%1$s\n}\n".formatted(i));
        }
        Files.writeString(directory.resolve("Caddyfile"), file);
        return run(Gateway.CADDY, "adapt", "--config", "Caddyfile");
    }

    private String run(Gateway gateway, String... arguments) throws IOException, InterruptedException {
        Path program = gateway.program();
        assumeInstalled(
                Files.isExecutable(program), "no " + program.getFileName() + " here; ./redtier test fetches it");
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        Path errors = directory.resolve("errors");
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectError(errors.toFile());
        builder.environment().clear();
        builder.environment().put("HOME", directory.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("seed %s: %s", SEED, Files.readString(errors))
                .isZero();
        return output;
    }
}
