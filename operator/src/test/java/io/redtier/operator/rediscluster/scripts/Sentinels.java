package io.redtier.operator.rediscluster.scripts;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of observe_sentinels in common.sh.
 *
 * @param count includes the sentinels that do not answer
 */
public record Sentinels(int count, List<View> views) {

    /** What one sentinel knows of its primary. */
    public record View(String sentinel, long epoch, String primary, long silentMillis, String role, String flags) {

        static View error(String sentinel) {
            return new View(sentinel, 0, "none", 0, "none", "error");
        }

        boolean isError() {
            return flags.equals("error");
        }

        boolean isFailingOver() {
            return flags.contains("failover_in_progress");
        }

        boolean isHealthy() {
            return flags.equals("master");
        }

        boolean isSilent() {
            return silentMillis >= 2000;
        }

        boolean isDemoted() {
            return !role.equals("master");
        }
    }

    boolean isMajority(long votes) {
        return 2 * votes > count;
    }

    List<View> informed() {
        return views.stream().filter(view -> !view.isError()).toList();
    }

    String words() {
        return views.stream()
                .map(view -> view.sentinel() + "/" + view.epoch() + "/" + view.primary() + "/" + view.silentMillis()
                        + "/" + view.role() + "/" + view.flags())
                .collect(Collectors.joining(" "));
    }
}
