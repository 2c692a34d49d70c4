package io.redtier.kubectl.kube;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes one line, and an exit code, of what kubectl says when it fails. Pure. */
final class Failures {

    /** The message for a kind that the API server does not know. */
    static final String NO_CRD = "Redtier's CRDs are not installed in this Kubernetes cluster;"
            + " install the Helm chart, or choose another --context";

    /** The beginning of the message for a request that RBAC denies. */
    static final String DENIED = "permission denied: ";

    /** The beginning of the message for a write whose precondition has failed. */
    static final String CONFLICT = "conflict: ";

    private static final int LONGEST = 1024;

    private static final Pattern FROM_SERVER = Pattern.compile("Error from server(?: \\((\\w+)\\))?: (.*)");
    private static final Pattern PREFIX = Pattern.compile("^(error|Error): ");

    /** How kubectl says that there is no such kind. */
    private static final List<String> UNKNOWN_KIND = List.of(
            "the server doesn't have a resource type", "could not find the requested resource", "no matches for kind");

    /** Whom kubectl asks if nobody has told it of a cluster. */
    private static final String NO_CLUSTER = "localhost:8080 was refused";

    private static final List<String> SILENCE = List.of(
            "was refused",
            "Unable to connect",
            "i/o timeout",
            "Client.Timeout",
            "deadline exceeded",
            "Timeout: ",
            "no route to host");

    private Failures() {}

    /** @param said all lines; the last one has the reason, those before are attempts */
    static PluginFailure of(String said) {
        String last = said.strip()
                .lines()
                .reduce((first, second) -> second)
                .orElse("kubectl failed without an error message");
        String line = last.length() <= LONGEST
                ? last
                : last.substring(0, LONGEST / 2) + " ... " + last.substring(last.length() - LONGEST / 2);
        if (UNKNOWN_KIND.stream().anyMatch(line::contains)) {
            return new PluginFailure(ExitCode.FAILED, NO_CRD);
        }
        if (line.contains(NO_CLUSTER)) {
            return new PluginFailure(
                    ExitCode.FAILED,
                    "no API server at localhost:8080, which is kubectl's default when the"
                            + " kubeconfig names no cluster; set --kubeconfig or --context");
        }
        if (SILENCE.stream().anyMatch(line::contains)) {
            return new PluginFailure(ExitCode.FAILED, "the API server does not respond: " + withoutPrefix(line));
        }
        Matcher server = FROM_SERVER.matcher(line);
        if (server.matches()) {
            return switch (server.group(1) == null ? "" : server.group(1)) {
                case "NotFound" -> new PluginFailure(ExitCode.NOT_FOUND, server.group(2));
                case "Forbidden" -> new PluginFailure(ExitCode.FAILED, DENIED + server.group(2));
                case "Conflict" -> new PluginFailure(ExitCode.FAILED, CONFLICT + server.group(2));
                default -> new PluginFailure(ExitCode.FAILED, server.group(2));
            };
        }
        return new PluginFailure(ExitCode.FAILED, withoutPrefix(line));
    }

    private static String withoutPrefix(String line) {
        return PREFIX.matcher(line).replaceFirst("");
    }
}
