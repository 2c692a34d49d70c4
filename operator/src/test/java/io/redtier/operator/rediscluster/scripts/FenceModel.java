package io.redtier.operator.rediscluster.scripts;

import io.redtier.operator.rediscluster.config.MinReplicas;
import io.redtier.operator.rediscluster.scripts.Sentinels.View;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The model of fence-rules.sh. It records each check in {@link Decisions}. Mutable. */
public final class FenceModel {

    public enum Situation {
        SILENT,
        REPLICA,
        REPLICATED,
        ALONE
    }

    /**
     * The replies to CONFIG; null if there is none.
     *
     * @param laterRequired the reply if the same check reads min-replicas-to-write again
     * @param ok whether CONFIG SET is confirmed in time
     */
    public record Directives(Long required, Long laterRequired, Long lag, boolean ok) {}

    /**
     * Everything that one check can observe.
     *
     * @param later the replies if the same check asks the sentinels again
     * @param successor whether another Redis node has a later history
     */
    public record Observation(
            Situation situation,
            Directives directives,
            Sentinels sentinels,
            Sentinels later,
            boolean operator,
            boolean successor) {}

    public record Actions(Optional<MinReplicas> set, boolean park) {}

    private final String self;
    private final Decisions decisions;
    private String fenced = "unknown";
    private int confirmations;

    public FenceModel(String self, Decisions decisions) {
        this.self = self;
        this.decisions = decisions;
    }

    public Actions check(Observation seen) {
        Variables input = state().with("POD_IP", self)
                .with("seen_situation", seen.situation().name().toLowerCase(Locale.ROOT))
                .with("seen_required", seen.directives().required())
                .with("seen_later_required", seen.directives().laterRequired())
                .with("seen_lag", seen.directives().lag())
                .with("seen_ok", seen.directives().ok());
        Check check = new Check(seen);
        boolean again = check.run();
        // Without the observations that a check has not requested, most checks are equal, and are compared once.
        if (check.calls.indexOf("sentinels") >= 0) {
            input.with("sentinel_count", seen.sentinels().count())
                    .with("seen_views", seen.sentinels().words())
                    .with("seen_later_views", seen.later().words())
                    .with("seen_operator", seen.operator())
                    .with("seen_successor", seen.successor());
        }
        Variables output = state().with("pause", check.pause).with("again", again);
        decisions.add("fence", input + "; run_check", output.toString() + check.calls);
        return new Actions(Optional.ofNullable(check.written), check.parks);
    }

    private Variables state() {
        return new Variables().with("fenced", fenced).with("confirmations", confirmations);
    }

    /** Returns the sentinels that confirm this primary, or none if a sentinel objects. */
    private List<View> supporters(Sentinels sentinels) {
        boolean objection =
                sentinels.informed().stream().anyMatch(view -> !view.primary().equals(self) || view.isFailingOver());
        return objection
                ? List.of()
                : sentinels.views().stream().filter(View::isHealthy).toList();
    }

    private boolean isNamedByMinority(Sentinels sentinels) {
        int votes = supporters(sentinels).size();
        return votes > 0 && !sentinels.isMajority(votes);
    }

    private final class Check {
        private final Observation seen;
        private final StringBuilder calls = new StringBuilder();
        private int pause = 1;
        private int reads;
        private MinReplicas present;
        private MinReplicas written;
        private boolean parks;

        Check(Observation seen) {
            this.seen = seen;
        }

        boolean run() {
            if (call("node", seen.situation()) == Situation.SILENT) {
                return false;
            }
            if (!fenced.equals("no") && !readFence()) {
                return true;
            }
            if (fenced.equals("no")) {
                if (seen.situation() != Situation.ALONE) {
                    return false;
                }
                fenceIfIsolated();
            } else if (seen.situation() == Situation.REPLICA) {
                lift();
            } else {
                liftIfConfirmed();
                parkIfReplaced();
            }
            return true;
        }

        private void fenceIfIsolated() {
            confirmations = 0;
            long reached = call("sentinels", seen.sentinels()).views().stream()
                    .filter(view -> view.isError() || view.primary().equals(self))
                    .count();
            if (seen.sentinels().isMajority(reached)) {
                pause = 2;
            } else if (!call("operator", seen.operator()) && readFence() && !present.isUnattainable()) {
                Long lag = call("get min-replicas-max-lag", seen.directives().lag());
                if (lag != null) {
                    present = new MinReplicas(present.toWrite(), lag);
                    fenced = set(present.withIsolationFence()) ? "yes" : "unknown";
                }
            }
        }

        private void liftIfConfirmed() {
            Sentinels sentinels = call("sentinels", seen.sentinels());
            boolean confirmed = sentinels.isMajority(supporters(sentinels).size());
            confirmations = confirmed ? confirmations + 1 : 0;
            pause = confirmed ? 2 : 1;
            if (confirmations >= 2) {
                lift();
            }
        }

        private void parkIfReplaced() {
            List<View> supporters = supporters(seen.sentinels());
            if (isNamedByMinority(seen.sentinels())
                    && !call("operator", seen.operator())
                    && call("history " + supporters.get(supporters.size() - 1).sentinel(), seen.successor())
                    && isNamedByMinority(call("sentinels", seen.later()))) {
                parks = call("park", true);
            }
        }

        private void lift() {
            if (readFence() && present.isIsolationFence() && set(present.lifted())) {
                fenced = "no";
            }
        }

        private boolean readFence() {
            Directives replies = call("get min-replicas-to-write", seen.directives());
            Long required = reads++ == 0 ? replies.required() : replies.laterRequired();
            if (required != null) {
                present = MinReplicas.of(required);
                fenced = present.isIsolationFence() ? "yes" : "no";
            }
            return required != null;
        }

        private boolean set(MinReplicas next) {
            written = next;
            String lag = next.maxLag() == present.maxLag() ? "" : " min-replicas-max-lag " + next.maxLag();
            return call(
                    "set min-replicas-to-write " + next.toWrite() + lag,
                    seen.directives().ok());
        }

        private <T> T call(String name, T reply) {
            calls.append(' ').append(name).append(';');
            return reply;
        }
    }
}
