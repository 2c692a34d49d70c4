package io.redtier.operator.rediscluster.scripts;

import io.redtier.operator.rediscluster.scripts.Sentinels.View;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The model of stale-data-rules.sh, which explains the state. It records each check in {@link Decisions}. Mutable. */
public final class StaleDataModel {

    public static final String PRIMARY = "primary";
    public static final String REPLICA = "replica";

    private static final String SCRIPT = "stale-data";
    private static final int LIMIT_SECONDS = 10;
    private static final int LONGEST_GAP_SECONDS = 5;

    /** A reply to INFO replication. A primary reports no host and no priority. */
    public record Node(String role, boolean connected, String priority, String host, String history, long offset) {
        public static final Node SILENT = new Node("", false, "", "", "", 0);

        boolean answers() {
            return !role.isEmpty();
        }

        String info() {
            String wireRole = role.equals(PRIMARY) ? "master" : "slave";
            return answers() ? "role:" + wireRole + " master_replid:" + history + " master_repl_offset:" + offset : "";
        }
    }

    /**
     * Everything that one check can observe.
     *
     * @param now the uptime of the Kubernetes node in seconds
     * @param ok whether CONFIG SET is confirmed in time
     */
    public record Observation(long now, Node node, Node primary, Sentinels sentinels, boolean ok) {}

    /** The last command of a check. */
    public enum Action {
        NONE,
        ALLOW_PROMOTION,
        BAR,
        BAR_AND_PARK
    }

    private final String self;
    private final Decisions decisions;
    private final StringBuilder calls = new StringBuilder();
    private Observation seen;
    private Action action;

    private String start;
    private String role = REPLICA;
    private String host = "";
    private String priority = "";
    private boolean barred;
    private boolean queued;
    private boolean settled;
    private Long currentAt;
    private long excusedAt;
    private Long ownEpoch = 0L;
    private long promotedAt;
    private Long target;
    private String targetHistory = "";
    private long targetAt;

    /** @param start new, barred or running */
    public StaleDataModel(String self, String start, Decisions decisions) {
        this.self = self;
        this.start = start;
        this.decisions = decisions;
        this.barred = start.equals("barred");
        decisions.add(SCRIPT, "initialize " + start + "; print_state", state().toString());
    }

    /** Watches a settled node, and checks any other node. */
    public Action next(Observation observation) {
        seen = observation;
        action = Action.NONE;
        if (settled) {
            watch();
        }
        if (!settled) {
            Variables input = input();
            calls.setLength(0);
            check();
            decisions.add(
                    SCRIPT,
                    input + "; run_check",
                    state().with("settled", settled).toString() + calls);
        }
        return action;
    }

    private void watch() {
        Node node = seen.node();
        Variables input = new Variables()
                .with("role", role)
                .with("reported", node.role())
                .with("connected", node.connected())
                .with("age", seen.now() - currentAt);
        priority = node.priority();
        host = node.host().isEmpty() ? host : node.host();
        settled = node.role().equals(role) && node.connected() && seen.now() - currentAt <= LONGEST_GAP_SECONDS;
        if (settled) {
            currentAt = seen.now();
        }
        Variables output = new Variables().with("settled", settled).with("age", seen.now() - currentAt);
        decisions.add(SCRIPT, input + "; run_watch", output.toString());
    }

    private void check() {
        if (role.equals(REPLICA) && currentAt != null && !isRecent(currentAt) && !isRecent(excusedAt)) {
            bar(Action.BAR);
        }
        Node node = call("node", seen.node());
        priority = node.priority();
        host = node.host().isEmpty() ? host : node.host();
        queued &= !node.answers();
        if (node.answers() && !node.role().equals(role)) {
            changeRole(node.role());
        }
        if (role.equals(PRIMARY)) {
            checkPrimary(node);
        } else {
            checkReplica(node);
        }
        settled = node.connected() && !barred && isRecent(currentAt) && (role.equals(REPLICA) || ownEpoch != null);
    }

    private void changeRole(String next) {
        role = next;
        currentAt = null;
        excusedAt = 0;
        ownEpoch = null;
        target = null;
        if (role.equals(PRIMARY)) {
            currentAt = seen.now();
            promotedAt = seen.now();
        }
    }

    private void checkReplica(Node node) {
        if (start.equals("new") && (host.isEmpty() || host.equals("127.0.0.1"))) {
            currentAt = seen.now();
        } else {
            start = "running";
        }
        if (node.connected() && !barred && isRecent(currentAt)) {
            currentAt = seen.now();
        } else if (node.connected()) {
            Long wasCurrentAt = currentAt;
            compareWithPrimary(node);
            if (!Objects.equals(currentAt, wasCurrentAt) && followsFormerPrimary()) {
                currentAt = wasCurrentAt;
            }
        } else if (priority.equals("0") && !barred) {
            barred = true;
            currentAt = null;
        } else if (currentAt != null && hasLostPrimary()) {
            excusedAt = seen.now();
        }
        if (isRecent(currentAt) || excusedAt == seen.now()) {
            allowPromotion();
        } else if (!isRecent(excusedAt)) {
            bar(Action.BAR);
        }
    }

    private void compareWithPrimary(Node node) {
        if (target != null && node.history().equals(targetHistory)) {
            if (node.offset() < target) {
                return;
            }
            currentAt = targetAt;
        }
        Node primary = call("primary", seen.primary());
        boolean comparable = primary.role().equals(PRIMARY) && primary.history().equals(node.history());
        target = comparable ? primary.offset() : null;
        targetHistory = primary.history();
        targetAt = seen.now();
        if (comparable && node.offset() >= primary.offset()) {
            currentAt = seen.now();
        }
    }

    private boolean hasLostPrimary() {
        List<View> views = call("sentinels", seen.sentinels()).informed();
        return seen.sentinels().isMajority(views.size())
                && views.stream().allMatch(view -> view.primary().equals(host))
                && views.stream()
                        .allMatch(view -> (view.isSilent() && isRecent(currentAt + view.silentMillis() / 1000))
                                || (view.isDemoted() && isRecent(excusedAt)));
    }

    private void checkPrimary(Node node) {
        start = "running";
        Optional<View> successor = ownEpoch != null && isRecent(currentAt) ? Optional.empty() : findSuccessor();
        if (node.connected() && successor.isEmpty()) {
            currentAt = seen.now();
        }
        if (successor.filter(view -> view.isSilent() || view.isDemoted()).isPresent()) {
            bar(Action.BAR_AND_PARK);
        } else {
            allowPromotion();
        }
    }

    private Optional<View> findSuccessor() {
        if (ownEpoch == null && !isRecent(promotedAt)) {
            ownEpoch = 0L;
        }
        Optional<View> latest = latestView();
        if (latest.isPresent() && (ownEpoch == null || latest.get().primary().equals(self))) {
            ownEpoch = latest.get().epoch();
        }
        return latest.filter(view -> view.epoch() > ownEpoch);
    }

    private boolean followsFormerPrimary() {
        return latestView()
                .map(View::primary)
                .filter(named -> !named.equals(host) && !named.equals(self))
                .isPresent();
    }

    private Optional<View> latestView() {
        return call("sentinels", seen.sentinels()).informed().stream()
                .filter(view -> !view.isFailingOver())
                .max(Comparator.comparingLong(View::epoch)
                        .thenComparing(View::primary)
                        .thenComparingLong(view -> view.silentMillis() / 1000)
                        .thenComparing(View::isDemoted));
    }

    private void bar(Action how) {
        barred = true;
        if (!priority.equals("0") && !queued) {
            queued = true;
            action = call(
                    "queue CONFIG SET replica-priority 0" + (how == Action.BAR ? "" : " REPLICAOF 127.0.0.1 1"), how);
        }
    }

    private void allowPromotion() {
        if (barred && seen.node().answers()) {
            action = call("restore", Action.ALLOW_PROMOTION);
            barred = !seen.ok();
        }
    }

    private boolean isRecent(Long time) {
        return time != null && seen.now() - time < LIMIT_SECONDS;
    }

    private <T> T call(String name, T reply) {
        calls.append(' ').append(name).append(';');
        return reply;
    }

    private Variables state() {
        return new Variables()
                .with("start", start)
                .with("role", role)
                .with("host", host)
                .with("barred", barred)
                .with("queued", queued)
                .with("current_at", currentAt)
                .with("excused_at", excusedAt)
                .with("own_epoch", ownEpoch)
                .with("promoted_at", promotedAt)
                .with("target", target)
                .with("target_history", targetHistory)
                .with("target_at", targetAt);
    }

    private Variables input() {
        return state().with("priority", priority)
                .with("POD_IP", self)
                .with("now", seen.now())
                .with("seen_role", seen.node().role())
                .with("seen_connected", seen.node().connected())
                .with("seen_priority", seen.node().priority())
                .with("seen_host", seen.node().host())
                .with("seen_history", seen.node().history())
                .with("seen_offset", seen.node().offset())
                .with("seen_primary", seen.primary().info())
                .with("sentinel_count", seen.sentinels().count())
                .with("seen_views", seen.sentinels().words())
                .with("seen_ok", seen.ok());
    }
}
