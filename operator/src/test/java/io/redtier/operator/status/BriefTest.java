package io.redtier.operator.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.PodSentences;
import java.util.List;
import java.util.stream.IntStream;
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
    void aQuoteKeepsCharactersWhole() {
        assertThat(Brief.quote("😀".repeat(500), 11)).isEqualTo("😀😀😀 ... 😀😀😀");
    }

    @Test
    void cutsOnlyAboveTheByteLimitsOfKubernetes() {
        for (String character : List.of("x", "é", "😀")) {
            String event = character.repeat(1024 / character.getBytes(UTF_8).length);
            String condition = event.repeat(32);

            assertThat(Brief.ofEvent(event)).isEqualTo(event);
            assertThat(Brief.of(condition)).isEqualTo(condition);
            assertThat(Brief.ofEvent(event + "x").getBytes(UTF_8)).hasSizeBetween(1020, 1024);
            assertThat(Brief.of("x" + condition).getBytes(UTF_8)).hasSizeBetween(32764, 32768);
            assertThat(Brief.of("x" + condition)).endsWith(character + " ... (truncated)");
        }
    }

    @Test
    void anEventKeepsACommandWholeOrOmitsIt() {
        for (int length = 850; length < 1024; length++) {
            String event = Brief.ofEvent("x".repeat(length) + ". " + COMMAND + ". " + "more ".repeat(50));

            assertThat(event.replace(COMMAND, ""))
                    .doesNotContain("To ", "kubectl")
                    .endsWith("the full text)");
        }
    }

    @Test
    void aLongListOfPodsEndsWithACount() {
        PodSentences pods = new PodSentences();
        IntStream.range(0, 10).forEach(pod -> pods.add("shop-" + pod, "is not ready"));
        assertThat(pods.all().get(0)).endsWith("shop-8, shop-9");

        IntStream.range(10, 14).forEach(pod -> pods.add("shop-" + pod, "is not ready"));
        assertThat(pods.all().get(0)).endsWith("shop-8, shop-9 and 4 more");
    }

    @Test
    void manyPodsAreToldTogether() {
        PodSentences pods = new PodSentences();
        pods.add("shop-1", "is not ready");
        pods.add("shop-2", "is not in sync with shop-0");
        pods.add("shop-3", "is not ready");

        assertThat(pods.all()).containsExactly("not ready: shop-1, shop-3", "shop-2 is not in sync with shop-0");
    }

    @Test
    void podsThatDoTheSameStayTheSubjectOfTheirSentence() {
        PodSentences pods = new PodSentences();
        pods.add("shop-1", "reports the node at 10.0.0.1 as failed");
        pods.add("shop-2", "reports the node at 10.0.0.1 as failed");

        assertThat(pods.all()).containsExactly("each of shop-1, shop-2 reports the node at 10.0.0.1 as failed");
    }
}
