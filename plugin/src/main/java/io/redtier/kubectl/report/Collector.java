package io.redtier.kubectl.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.status.ClusterSummary;
import io.redtier.kubectl.status.StatusTree;
import io.redtier.kubectl.text.Style;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what support needs. What can't be read is missing in the report, which says so. */
final class Collector {

    private static final int LOG_LINES = 1000;

    /** What belongs to a RedisCluster. */
    private static final String OF_CLUSTERS = "--selector=redtier.io/cluster";

    private static final String OF_OPERATORS =
            "--selector=app.kubernetes.io/name=redtier,app.kubernetes.io/component=operator";

    private final Kubectl kubectl;
    private final List<String> problems = new ArrayList<>();
    private final Map<Kind, List<JsonNode>> resources = new EnumMap<>(Kind.class);
    private final Report report;

    private Collector(Kubectl kubectl) {
        this.kubectl = kubectl;
        // The one thing without which a report is none: its failure ends the command.
        resources.put(Kind.RedisCluster, kubectl.list(Kind.RedisCluster.resource()));
        for (Kind kind : Kind.values()) {
            resources.computeIfAbsent(
                    kind, any -> tryTo(kind.resource(), () -> kubectl.list(kind.resource()), List.of()));
        }
        this.report = new Report(new Redaction(
                KnownSecrets.of(tryTo(
                        "Secrets (secret values were redacted by pattern only)",
                        () -> kubectl.list("secrets"),
                        List.of())),
                resources.values().stream().flatMap(List::stream).toList()));
    }

    static Report collect(Kubectl kubectl, Function<JsonNode, ClusterSummary> summary) {
        Collector collector = new Collector(kubectl);
        collector.collect(summary);
        return collector.report;
    }

    private void collect(Function<JsonNode, ClusterSummary> summary) {

        report.addText(
                "status.txt",
                resources.get(Kind.RedisCluster).stream()
                        .flatMap(cluster -> StatusTree.of(summary.apply(cluster), new Style(false)).lines().stream())
                        .collect(Collectors.joining("\n", "", "\n")));
        resources.forEach((kind, found) -> report.addYaml(kind.resource().replace(".redtier.io", ".yaml"), found));
        add("statefulsets", OF_CLUSTERS);
        add("persistentvolumeclaims", OF_CLUSTERS);
        List<JsonNode> pods = add("pods", OF_CLUSTERS);
        report.addYaml("events.yaml", tryTo("events", () -> events(pods), List.of()));
        Stream.concat(pods.stream(), tryTo("operator pods", this::operators, List.<JsonNode>of()).stream())
                .forEach(this::addLogs);
        report.addText("versions.txt", tryTo("versions", () -> kubectl.run(List.of("version")), ""));
        report.addText("missing.txt", String.join("\n", problems) + "\n");
    }

    private List<JsonNode> add(String kind, String... selection) {
        List<JsonNode> found = tryTo(kind, () -> kubectl.list(kind, selection), List.of());
        report.addYaml(kind + ".yaml", found);
        return found;
    }

    private <T> T tryTo(String what, Supplier<T> read, T otherwise) {
        try {
            return read.get();
        } catch (PluginFailure e) {
            problems.add(what + ": " + e.getMessage());
            return otherwise;
        }
    }

    /** Those of other objects of the namespace are nobody's business here. */
    private List<JsonNode> events(List<JsonNode> pods) {
        Set<String> names = pods.stream().map(Kubectl::name).collect(Collectors.toSet());
        Set<String> kinds = Stream.of(Kind.values()).map(Kind::name).collect(Collectors.toSet());
        return kubectl.list("events").stream()
                .filter(event -> kinds.contains(event.at("/involvedObject/kind").asText())
                        || names.contains(event.at("/involvedObject/name").asText()))
                .toList();
    }

    /** Wherever they run. */
    private List<JsonNode> operators() {
        return kubectl.inAllNamespaces().list("pods", OF_OPERATORS);
    }

    private void addLogs(JsonNode pod) {
        pod.at("/status/containerStatuses").forEach(container -> {
            addLog(pod, container.path("name").asText());
            if (container.path("restartCount").asInt() > 0) {
                addLog(pod, container.path("name").asText(), "--previous");
            }
        });
    }

    private void addLog(JsonNode pod, String container, String... more) {
        String file = "logs/" + Kubectl.namespace(pod) + "/" + Kubectl.name(pod) + "-" + container
                + String.join("", more) + ".log";
        List<String> arguments = Stream.concat(
                        Stream.of(
                                "logs",
                                Kubectl.name(pod),
                                "--namespace=" + Kubectl.namespace(pod),
                                "--container=" + container,
                                "--tail=" + LOG_LINES),
                        Stream.of(more))
                .toList();
        report.addText(file, tryTo(file, () -> kubectl.run(arguments), ""));
    }
}
