package io.redtier.kubectl.status;

import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.kubectl.status.ClusterSummary.Node;
import io.redtier.kubectl.status.ClusterSummary.Shard;
import io.redtier.kubectl.text.SafeText;
import io.redtier.kubectl.text.Style;
import io.redtier.kubectl.text.Table;
import io.redtier.kubectl.text.Table.Cell;
import io.redtier.kubectl.text.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws a RedisCluster or a policy. Pure. */
public final class StatusTree {

    private static final long MIB = 1 << 20;

    private final ClusterSummary cluster;
    private final Style style;

    private StatusTree(ClusterSummary cluster, Style style) {
        this.cluster = cluster;
        this.style = style;
    }

    public static Tree of(StatusEntry entry, Style style) {
        return switch (entry) {
            case ClusterSummary cluster -> new StatusTree(cluster, style).tree();
            case PolicyState policy -> policyTree(policy, style);
        };
    }

    private static Tree policyTree(PolicyState policy, Style style) {
        String phase = SafeText.of(policy.phase() + (policy.reason() == null ? "" : " (" + policy.reason() + ")"));
        String colored =
                switch (policy.phase()) {
                    case Enforced -> style.good(phase);
                    case Pending, Accepted -> style.doubtful(phase);
                    case Rejected -> style.bad(phase);
                };
        return new Tree(
                SafeText.of(policy.kind() + " " + policy.namespace() + "/" + policy.name()) + "  " + colored
                        + (policy.message() == null ? "" : ": " + SafeText.of(policy.message())),
                policy.warnings().isEmpty()
                        ? List.of()
                        : List.of(Tree.leaf(style.doubtful(String.join(", ", policy.warnings()))
                                + SafeText.of("; see: kubectl redtier explain policy " + policy.name() + " -n "
                                        + policy.namespace()))));
    }

    private Tree tree() {
        List<Tree> branches = new ArrayList<>(nodes());
        if (cluster.source() != null) {
            branches.add(Tree.leaf(line(cluster.source())));
        }
        if (cluster.lastRecovery() != null) {
            branches.add(Tree.leaf(line(cluster.lastRecovery())));
        }
        if (!cluster.plan().isEmpty()) {
            branches.add(new Tree(
                    style.strong("next"),
                    cluster.plan().stream()
                            .map(step -> Tree.leaf(SafeText.of(step.step())
                                    + (step.reason() == null ? "" : ": " + SafeText.of(step.reason()))))
                            .toList()));
        }
        cluster.waiting().forEach(waiting -> branches.add(tree(waiting)));
        cluster.policies().forEach(policy -> branches.add(policyTree(policy, style)));
        if (cluster.outdated() != null) {
            return new Tree(
                    style.strong(SafeText.of(cluster.namespace() + "/" + cluster.name())) + "  " + cluster.mode() + "  "
                            + style.bad("Unknown"),
                    List.of(
                            Tree.leaf(style.bad(SafeText.of(cluster.outdated()))),
                            new Tree("last reported", branches)));
        }
        return new Tree(headline(), branches);
    }

    private String headline() {
        String phase = Objects.requireNonNullElse(cluster.phase(), "Unknown");
        UnaryOperator<String> how = phase.equals("Ready")
                ? style::good
                : cluster.ready() || cluster.isOnCourse() ? style::doubtful : style::bad;
        return Stream.of(
                        style.strong(SafeText.of(cluster.namespace() + "/" + cluster.name())),
                        cluster.mode(),
                        how.apply(phase),
                        cluster.version(),
                        cluster.ready() ? null : cluster.isOnCourse() ? "read-only" : style.bad("not accepting writes"))
                .filter(Objects::nonNull)
                .collect(Collectors.joining("  "));
    }

    private static String line(RecoveryStatus recovery) {
        return SafeText.of("recovery"
                + (recovery.getSlots() == null ? "" : " of slots " + recovery.getSlots())
                + (recovery.getCompletionTime() == null
                        ? " started at " + recovery.getTime()
                        : " completed at " + recovery.getCompletionTime())
                + ", giving up " + recovery.getDiscards());
    }

    private String line(SourceSummary source) {
        String phase = Objects.toString(source.phase(), "Unknown");
        return Stream.concat(
                        Stream.of(
                                "source " + SafeText.of(Objects.toString(source.externalRedis(), "")),
                                source.isOnCourse() || source.promotedAt() != null
                                        ? style.good(phase)
                                        : style.bad(phase)),
                        source.details().stream().map(SafeText::of))
                .collect(Collectors.joining("  "));
    }

    private List<Tree> nodes() {
        Table table = new Table();
        cluster.shards().stream().flatMap(shard -> shard.nodes().stream()).forEach(node -> addRow(table, node));
        List<String> lines = table.lines();
        List<Tree> all = new ArrayList<>();
        int next = 0;
        for (Shard shard : cluster.shards()) {
            List<Tree> nodes =
                    Tree.leaves(lines.subList(next, next + shard.nodes().size()));
            next += nodes.size();
            if (shard.number() != null) {
                all.add(new Tree(
                        "shard " + shard.number()
                                + (shard.slots() == null
                                        ? style.bad("  no slots")
                                        : "  slots " + SafeText.of(shard.slots())),
                        nodes));
            } else if (cluster.shards().size() > 1) {
                all.add(new Tree(style.doubtful("not assigned to a shard"), nodes));
            } else {
                all.addAll(nodes);
            }
        }
        return all;
    }

    private void addRow(Table table, Node node) {
        String role = Objects.requireNonNullElse(node.role(), "Unknown");
        table.row(
                Cell.of(node.pod()),
                new Cell(role, role.equals("Primary") ? style::strong : UnaryOperator.identity()),
                node.ready() ? new Cell("ready", style::good) : new Cell("not ready", style::bad),
                role.equals("Replica") ? lag(node.lagBytes()) : Cell.of(""),
                // Only where it tells something: in a rolling update.
                Objects.equals(node.version(), cluster.version()) ? Cell.of("") : Cell.of(node.version()));
    }

    /** The operator reports whole MiB, so that the status does not follow every write. */
    private Cell lag(Long bytes) {
        return bytes == null
                ? new Cell("not in sync", style::bad)
                : bytes < MIB ? Cell.of("in sync") : new Cell(bytes / MIB + " MiB behind", style::doubtful);
    }

    private Tree tree(Waiting waiting) {
        boolean person = waiting.on().equals(Waiting.PERSON);
        List<Tree> approvals = waiting.approvals().stream()
                .map(approval -> new Tree(
                        "to " + SafeText.of(approval.describe()) + ":",
                        List.of(Tree.leaf(style.strong("kubectl redtier approve " + cluster.name() + " " + approval.id()
                                + " -n " + cluster.namespace())))))
                .toList();
        String head =
                (waiting.on().isEmpty() ? "warning" : "waits for " + waiting.on()) + " (" + waiting.reason() + ")";
        return new Tree(
                (person ? style.bad(head) : style.doubtful(head)) + ": " + SafeText.of(waiting.message()), approvals);
    }
}
