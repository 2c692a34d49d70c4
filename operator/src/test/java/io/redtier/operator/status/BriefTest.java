package io.redtier.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.PodSentences;
import java.util.List;
import org.junit.jupiter.api.Test;

class BriefTest {

    private static final String COMMAND =
            "To allow it: kubectl annotate rdc shop -n shop --overwrite redtier.io/approve=3f2a90c41d";

    @Test
    void quotesBothEndsOfALongError() {
        assertThat(Brief.quote("cannot load " + "x".repeat(500) + "; upgrade the library", 100))
                .startsWith("cannot load")
                .endsWith("upgrade the library")
                .hasSizeLessThanOrEqualTo(100);
    }

    @Test
    void keepsTheAlternativeToAnApproval() {
        String text = "shop-0 " + "waits ".repeat(30) + "for its volume. Bring its Kubernetes node back. " + COMMAND;

        assertThat(Brief.of(text)).contains("Bring its Kubernetes node back", COMMAND);
    }

    @Test
    void keepsARemedyWhereverItIs() {
        for (String remedy : List.of(
                "Split or delete the key, or raise spec.cluster.nodeTimeout",
                "If the volume is full, expand it",
                "Set " + "a long list of fields, ".repeat(8) + "or none")) {
            for (String cause : List.of("failed", "failed: OOM command not allowed")) {
                for (int words = 0; words < 300; words += 13) {
                    for (String rest : List.of("", ". No pods are replaced", "; shop-1 " + "waits ".repeat(words))) {
                        String brief = Brief.of("shop-0 " + "word ".repeat(words) + cause + ". " + remedy + rest);

                        assertThat(brief).startsWith("shop-0 ").contains(remedy).hasSizeLessThanOrEqualTo(1024);
                        assertThat(Brief.of(brief))
                                .as("the Event of a condition")
                                .isEqualTo(brief);
                    }
                }
            }
        }
    }

    @Test
    void aLongMessageKeepsWhatIsSoAndWhatToDo() {
        String text = "shop-0 holds keys and the primary none. " + "Its volume was written by another one. ".repeat(9)
                + COMMAND;

        assertThat(Brief.of(text))
                .startsWith("shop-0 holds keys and the primary none. ")
                .endsWith(" ... " + COMMAND)
                .hasSizeLessThanOrEqualTo(Brief.MOST);
    }

    @Test
    void doesNotPairASlotRangeWithTheApprovalOfAnother() {
        String text = lostSlots("0-5460", "aaaaaaaaaa") + "; " + lostSlots("5461-10922", "bbbbbbbbbb");

        assertThat(Brief.of(text))
                .startsWith("slots 0-5460 have no running owner")
                .doesNotContain("kubectl", "approve=", "bbbbbbbbbb")
                .endsWith(" ... See status.details for the approval command")
                .hasSizeLessThanOrEqualTo(Brief.MOST);
    }

    @Test
    void keepsARemedyWithItsOwnProblem() {
        for (String separator : List.of("; ", ". ")) {
            for (String remedy : List.of(". Split or delete the key", "; check the logs")) {
                for (int words = 15; words < 60; words++) {
                    String text = "shop-0 " + "waits ".repeat(words) + "for a resize" + separator
                            + "shop-1 has a key that is too large to be moved to another shard" + remedy;

                    assertThat(Brief.of(text)).containsSubsequence("shop-0", "shop-1", remedy.substring(2));
                }
            }
        }
    }

    @Test
    void keepsACommandWithItsOwnItem() {
        String text = "slots 0-5460 are unserved " + "and wait ".repeat(20)
                + "; slots 5461-10922 have a foreign owner. If this persists, run CLUSTER FORGET abc on every node";

        assertThat(Brief.of(text))
                .startsWith("slots 0-5460")
                .contains("slots 5461-10922 have a foreign owner. If this persists, run CLUSTER FORGET abc");
    }

    @Test
    void keepsACommandWholeOrLeavesItOut() {
        for (String command : List.of(COMMAND, "kubectl delete pod shop-0 -n shop --force", "CLUSTER FORGET abc")) {
            for (int words = 1; words < 50; words++) {
                String brief = Brief.summary("word ".repeat(words) + command + ". " + "more ".repeat(50));

                assertThat(brief).hasSizeLessThanOrEqualTo(Brief.MOST);
                assertThat(brief.replace(command, "")).doesNotContain("To ", "kubectl", "CLUSTER");
            }
        }
    }

    @Test
    void keepsTheErrorOfRedis() {
        String error = "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.";
        for (int length = 1; length < 300; length += 7) {
            String text =
                    "spec.config.notify-keyspace-events \"" + "z".repeat(length) + "\" is rejected by Redis 8.8.0: ERR"
                            + " CONFIG SET failed (possibly related to argument 'notify-keyspace-events') - " + error
                            + ". Correct or remove it; until then, all nodes keep their configuration and only the users of this"
                            + " generation are applied";

            assertThat(Brief.of(text))
                    .startsWith("spec.config.notify-keyspace-events")
                    .contains("Invalid event class character", "Correct or remove it");
        }
    }

    @Test
    void leavesOutTheIntroductionOfAnOmittedCommand() {
        String text = "word ".repeat(30) + "ends. To keep the volume: kubectl patch pv " + "x".repeat(150);

        assertThat(Brief.summary(text)).endsWith("ends. ...");
    }

    private static String lostSlots(String slots, String id) {
        return "slots " + slots + " have no running owner. To give slots " + slots + " to shop-2 without data;"
                + " their data will be lost: kubectl annotate rdc shop -n shop --overwrite redtier.io/approve=" + id;
    }

    @Test
    void whateverIsToldIsShort() {
        for (String text : List.of("x".repeat(500), "word ".repeat(99), "a. " + "b".repeat(300), "a".repeat(201))) {
            assertThat(Brief.of(text)).hasSizeBetween(50, Brief.MOST);
        }
        assertThat(Brief.of("all is well")).isEqualTo("all is well");
    }

    @Test
    void manyPodsAreToldTogether() {
        PodSentences pods = new PodSentences();
        pods.add("shop-1", "is not ready");
        pods.add("shop-2", "is not in sync with shop-0");
        pods.add("shop-3", "is not ready");

        assertThat(pods.all()).containsExactly("not ready: shop-1, shop-3", "shop-2 is not in sync with shop-0");
    }
}
