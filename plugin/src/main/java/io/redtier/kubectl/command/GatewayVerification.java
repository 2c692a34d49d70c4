package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.probe.Finding;
import io.redtier.kubectl.probe.ProbeTarget;
import io.redtier.kubectl.probe.Verification;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.document.Network;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options and the flow of {@code gateway --verify}. */
final class GatewayVerification {

    private static final String SECRET = "ratelimitservice-gateway-redtier-binding";

    @Option(
            names = "--verify",
            paramLabel = "URL",
            description = "Instead of printing, send two GET requests to this URL of your app, and report what the rate"
                    + " limit service receives. They use no quota and do not reach the app if the check works.")
    private String url;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "'NAME: VALUE'",
            description = "For --verify: a request header, such as credentials. Can be repeated.")
    private List<String> headers = new ArrayList<>();

    @Option(
            names = "--connect-to",
            paramLabel = "HOST:PORT",
            description = "For --verify: connect to this address instead of the URL's.")
    private String connectTo;

    @Option(names = "--cacert", paramLabel = "FILE", description = "For --verify: trust the CAs in this PEM file.")
    private Path caFile;

    @Option(
            names = "--client",
            paramLabel = "IP",
            description = "For --verify: the address that should be counted, if this computer is behind NAT.")
    private String client;

    boolean isRequested() {
        return url != null;
    }

    boolean hasOptions() {
        return !headers.isEmpty() || connectTo != null || caFile != null || client != null;
    }

    /** @param policies reads the RateLimitPolicy, which must be in effect */
    int run(Kubectl kubectl, Terminal terminal, Supplier<JsonNode> policies) {
        ProbeTarget target = ProbeTarget.parse(url, connectTo, caFile, headers);
        InetAddress expected = client == null
                ? null
                : Network.address(client)
                        .orElseThrow(() ->
                                new PluginFailure(ExitCode.USAGE, "--client '" + client + "' is not an IP address"));
        JsonNode policy = policies.get();
        // Until a pod of the service reports, it is unknown whether probes would be counted and reach the app.
        if (!policy.at("/status/gateway").has("unknownHostChecks")) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL,
                    "no pod of the rate limit service has reported yet, which --verify needs; wait for the"
                            + " condition Enforced");
        }
        String id = Kubectl.namespace(policy) + "/" + Kubectl.name(policy);
        List<Finding> findings = Verification.run(target, id, signingKey(kubectl), expected);
        terminal.print(findings.stream().map(Finding::line).toList());
        return findings.stream().anyMatch(Finding::isFailure) ? ExitCode.NOT_WELL : ExitCode.OK;
    }

    private static String signingKey(Kubectl kubectl) {
        return kubectl.find("secrets", SECRET)
                .map(secret ->
                        secret.path("data").path(DocumentSignature.KEY_ENTRY).asText())
                .map(key -> new String(Base64.getDecoder().decode(key), StandardCharsets.UTF_8).strip())
                .filter(key -> !key.isEmpty())
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.NOT_WELL,
                        "Secret " + SECRET + " is missing or has no signing key; see the policy's conditions"));
    }
}
