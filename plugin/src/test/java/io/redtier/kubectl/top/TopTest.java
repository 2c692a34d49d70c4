package io.redtier.kubectl.top;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redtier.kubectl.text.Style;
import io.redtier.kubectl.top.TopReader.Order;
import java.io.IOException;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class TopTest {

    private static final String ADVICE = "{policy: ads/web, cache: banners, finding: It is big., action: Shorten it.}";

    private static final String CACHES = """
            metadata: {namespace: ads, name: web}
            spec: {clusterRef: {namespace: platform, name: shared}, caches: {idle: {clusterRef: {kind: ExternalRedis, name: far}}}}
            status:
              caches:
              - {name: banners, reads: 8400, skippedValues: 70, hitRatePercent: 12, hotKeys: [{key: "hot\\e[2J", reads: 980}]}
              - {name: idle, reads: 3, hitRatePercent: 0}
              usage:
              - cluster: platform/shared
                parts:
                - {kind: Cache, name: banners, memoryBytes: 5767168, keys: 120, evictedValues: 6100, keysWithoutTtl: 0}
                - {kind: Other, memoryBytes: 90, keys: 1, keysWithoutTtl: 1}
                biggestKeys: [{key: 'ads:banners:{\\xff}', memoryBytes: 2048}]
                advice: [ADVICE]
              conditions: [{type: BudgetExceeded}]
            """;

    private static final String LIMITS = """
            metadata: {namespace: ads, name: logins}
            spec: {clusterRef: {namespace: platform, name: shared}}
            status:
              limits: [{name: per-ip, allowed: 9000, rejected: 1000}]
              usage: [{cluster: platform/shared, parts: [{kind: Limit, name: per-ip, memoryBytes: 1024, keys: 9, keysWithoutTtl: 0}]}]
            """;

    private static final String REDIS = """
            kind: RedisCluster
            metadata: {namespace: platform, name: shared}
            status:
              usage:
                usedBytes: 8388608
                maxBytes: 9437184
                namespaces: [{name: ads, memoryBytes: 5768282, keys: 130, budgetBytes: 4194304, overBudgetSince: now}]
                unowned: {memoryBytes: 512, keys: 2}
                withoutTtl: {memoryBytes: 602, keys: 3}
                advice: [ADVICE]
            """;

    @Test
    void printsOwnersKeysBudgetsAndAdviceAsPlainText() throws IOException {
        assertThat(String.join("\n", TopText.lines(read(any -> true).result(Order.memory, 20), new Style(false)))
                        .replaceAll("  +", " | "))
                .isEqualTo("""
                        NAMESPACE | POLICY | OWNER | REDIS | MEMORY | KEYS | NO TTL | OPS/MIN | HIT RATE | EVICTED/MIN | SKIPPED/MIN
                        ads | web | Cache banners | platform/shared | 5.5Mi | 120 | 0 | 8400 | 12% | 6100 | 70
                        ads | logins | Limit per-ip | platform/shared | 1.0Ki | 9 | 0 | 10000 | - | - | -
                        ads | web | Other | platform/shared | 90 | 1 | 1 | - | - | - | -
                        ads | web | Cache idle | ads/externalredis.far | - | - | - | 3 | 0% | - | -

                        BIGGEST KEY | MEMORY | POLICY
                        ads:banners:{\\xff} | 2.0Ki | ads/web

                        HOTTEST KEY | READS/MIN | CACHE | POLICY
                        hot\\x1b[2J | 980 | banners | ads/web

                        REDIS | NAMESPACE | MEMORY | KEYS | LIMIT
                        platform/shared | ads | 5.5Mi | 130 | 4.0Mi (over budget)
                        platform/shared | (no policy) | 512 | 2 | -
                        platform/shared | (all keys without TTL) | 602 | 3 | -
                        platform/shared | (total with overhead) | 8.0Mi | - | 9.0Mi

                        platform/shared is nearly full. Policy ads/web: It is big. Shorten it.
                        Over budget: the caches of ads/web store no new values.""");
    }

    @Test
    void sortsByOperationsAndSelectsARedis() throws IOException {
        assertThat(read(any -> true).result(Order.ops, 2).owners())
                .extracting(Top.Owner::name)
                .containsExactly("per-ip", "banners");

        Top far = read("ads/externalredis.far"::equals).result(Order.memory, 20);
        assertThat(far.owners()).extracting(Top.Owner::name).containsExactly("idle");
        assertThat(far.hottestKeys()).isEmpty();
        assertThat(far.shares()).isEmpty();
    }

    private static TopReader read(Predicate<String> wanted) throws IOException {
        TopReader reader = new TopReader(wanted);
        reader.addPolicy(yaml(CACHES));
        reader.addPolicy(yaml(LIMITS));
        reader.addRedis(yaml(REDIS));
        return reader;
    }

    private static JsonNode yaml(String text) throws IOException {
        return new YAMLMapper().readTree(text.replace("ADVICE", ADVICE));
    }
}
