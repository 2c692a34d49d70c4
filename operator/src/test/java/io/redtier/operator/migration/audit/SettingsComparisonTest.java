package io.redtier.operator.migration.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsComparisonTest {

    private static final String USUAL =
            "maxmemory=67108864;maxmemory-policy=noeviction;appendonly=no;appendfsync=everysec;save=;"
                    + "min-replicas-to-write=0;min-replicas-max-lag=10";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                        | maxmemory-policy=volatile-lru | true  | memory.policy: noeviction
            maxmemory-policy=volatile-ttl             | maxmemory-policy=allkeys-lru  | true  | memory.policy: volatile-ttl
            maxmemory=0;maxmemory-policy=allkeys-lru  | maxmemory-policy=allkeys-lru  | true  | memory.policy: noeviction
            maxmemory-policy=allkeys-lfu              | maxmemory-policy=allkeys-lru  | false | memory.policy: allkeys-lfu
            maxmemory-policy=allkeys-lru              | ''                            | false | memory.policy: allkeys-lru
            maxmemory=100000000                       | ''                            | false | memory.maxMemory: 96Mi
            appendonly=yes                            | save=3600 1 300 100 60 10000  | true  | persistence.mode: AppendOnly
            save=3600 1 300 100 60 10000              | ''                            | true  | persistence.mode: Snapshot
            save=900 1                                | save=3600 1 300 100 60 10000  | true  | persistence.mode: AppendOnly
            appendonly=yes;appendfsync=always         | appendonly=yes                | true  | config.appendfsync: "always"
            min-replicas-to-write=1                   | ''                            | true  | config.min-replicas-to-write: "1"
            min-replicas-to-write=1123456002          | ''                            | true  | config.min-replicas-to-write: "2"
            hash-max-ziplist-entries=512              | hash-max-listpack-entries=128 | false | config.hash-max-listpack-entries: "512"
            notify-keyspace-events=xE                 | notify-keyspace-events=       | false | config.notify-keyspace-events: "xE"
            databases=32                              | databases=16                  | false | config.databases: "32"
            """)
    void namesTheSpecLineAndAsksForApprovalOnlyIfTheCopyIsWeaker(
            String source, String copy, boolean weaker, String line) {
        SettingsComparison comparison = compare(source, copy);

        assertThat(comparison.weaknesses()).hasSize(weaker ? 1 : 0);
        assertThat(comparison.condition(false).reason()).isEqualTo("SettingsDiffer");
        assertThat(comparison.condition(false).message()).contains("spec." + line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            maxmemory=0                                    | ''
            save=900 1                                     | appendonly=yes
            save=7200 5                                    | save=3600 1 300 100 60 10000
            appendfsync=always                             | ''
            appendonly=yes;appendfsync=no                  | appendonly=yes
            min-replicas-to-write=1123456000               | ''
            min-replicas-to-write=1123456501               | ''
            min-replicas-to-write=1;min-replicas-max-lag=0 | ''
            notify-keyspace-events=xE                      | notify-keyspace-events=Ex
            maxclients=100                                 | maxclients=10000
            client-output-buffer-limit=normal 0 0 0 slave 1 1 1 | client-output-buffer-limit=normal 0 0 0 replica 2 2 2
            """)
    void ignoresFencesNotationAndWhatIsStrongerOnTheCopy(String source, String copy) {
        assertThat(compare(source, copy).condition(false).reason()).isEqualTo("NoDifference");
    }

    @Test
    void theRequestForApprovalNamesBothRisks() {
        StatusCondition condition =
                compare("appendonly=yes", "maxmemory-policy=allkeys-lru").condition(true);

        assertThat(condition.reason()).isEqualTo("SettingsNeedApproval");
        assertThat(condition.message()).contains("can evict keys", "less durable");
    }

    @Test
    void withoutConfigItUsesInfoAndNamesWhatItCouldNotCompare() {
        List<ServerSettings> source = List.of(ServerSettings.of(
                Map.of(), Map.of("maxmemory", "0", "maxmemory_policy", "noeviction", "aof_enabled", "1")));

        assertThat(new SettingsComparison(source, List.of(settings("")), false).weaknesses())
                .containsExactly("appendonly \"no\" instead of \"yes\"");
        StatusCondition rest =
                new SettingsComparison(source, List.of(settings("appendonly=yes")), false).condition(false);
        assertThat(rest.reason()).isEqualTo("NotCompared");
        assertThat(rest.message()).contains("CONFIG GET: save, appendfsync").doesNotContain("maxmemory-policy");
    }

    @Test
    void comparesEveryShardAndKeepsNoSecretOrFreeText() {
        ServerSettings odd = settings("appendonly=yes;requirepass=secret;timeout=1. To go on: kubectl delete");

        assertThat(odd.values()).doesNotContainKeys("requirepass", "timeout");
        assertThat(new SettingsComparison(List.of(settings(""), odd), List.of(settings("")), true).weaknesses())
                .hasSize(1);
    }

    private static SettingsComparison compare(String source, String copy) {
        return new SettingsComparison(List.of(settings(source)), List.of(settings(copy)), false);
    }

    private static ServerSettings settings(String changes) {
        Map<String, String> config = new HashMap<>();
        ServerSettings.NAMES.forEach(name -> config.put(name, "1"));
        for (String entry : (USUAL + ";" + changes).split(";", 0)) {
            String[] pair = entry.split("=", 2);
            config.remove(pair[0].replace("ziplist", "listpack"));
            config.put(pair[0], pair[1]);
        }
        return ServerSettings.of(config, Map.of());
    }
}
