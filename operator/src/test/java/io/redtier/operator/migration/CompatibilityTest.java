package io.redtier.operator.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.operator.migration.Compatibility.Target;
import io.redtier.runtime.protocol.InfoReply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompatibilityTest {

    @ParameterizedTest
    @CsvSource({
        "redis_version:6.2.14, redis_version:7.0.15, ChecksPassed",
        "redis_version:7.0.15, redis_version:7.0.2, ChecksPassed",
        "redis_version:7.2.4, redis_version:7.0.15, VersionIncompatible",
        "redis_version:8.0.2, redis_version:7.4.1, VersionIncompatible",
        "redis_version:8.2.1, redis_version:8.10.0, ChecksPassed",
        "redis_version:7.2.4, valkey_version:8.0.1, ChecksPassed",
        "redis_version:7.4.1, valkey_version:9.1.2, VersionIncompatible",
        "valkey_version:8.0.1, redis_version:7.0.15, VersionIncompatible",
        "valkey_version:8.0.1, redis_version:8.2.1, ChecksPassed",
        "valkey_version:8.1.1, redis_version:8.2.1, VersionIncompatible",
        "valkey_version:8.1.1, valkey_version:9.0.0, ChecksPassed",
        "valkey_version:9.0.0, redis_version:8.2.1, VersionIncompatible",
        "valkey_version:9.0.0, valkey_version:8.1.0, VersionIncompatible",
        "redis_version:4.0.14, redis_version:7.0.15, VersionTooOld",
    })
    void theRedisClusterMustNotBeOlderThanTheSource(String source, String target, String reason) {
        assertThat(check(source, target, ShardSlots.NONE).reason()).isEqualTo(reason);
    }

    @Test
    void namesTheMissingModules() {
        String json = "redis_version:8.0.2\r\nmodule:name=ReJSON,ver=80001,api=1\r\n";

        assertThat(check(json + "module:name=search,ver=80001,api=1", json, ShardSlots.NONE))
                .returns("ModulesMissing", StatusCondition::reason)
                .extracting(StatusCondition::message)
                .asString()
                .contains("lacks: search;");
        assertThat(check("redis_version:8.0.2", json, ShardSlots.NONE).reason()).isEqualTo("ChecksPassed");
    }

    @Test
    void rejectsAnOpenSlotMigration() {
        ShardSlots slots = ShardSlots.parse("""
                b 10.0.0.2:6379@16379 master - 0 0 2 connected 5461-6999
                a 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 10-5460 7000 [7000->-b]
                """);

        assertThat(slots).isEqualTo(new ShardSlots("10-5460,7000", true));
        assertThat(check("redis_version:7.0.15", "redis_version:7.0.15", slots).reason())
                .isEqualTo("SlotsMoving");
    }

    @Test
    void rejectsARedisClusterThatHasLostAShard() {
        String version = "redis_version:7.0.15";

        assertThat(check(version, version, new ShardSlots("0-5460,7000", false)).message())
                .startsWith("10922 slots of the source have no running primary");
        assertThat(check(version, version, new ShardSlots("0,1-16383", false)).reason())
                .isEqualTo("ChecksPassed");
    }

    @ParameterizedTest
    @CsvSource({"5.0.14, false", "6.0.20, false", "6.2.6, false", "6.2.7, true", "6.2.14, true", "7.0.0, true"})
    void onlyAFenceThatStopsScriptsIsUsed(String version, boolean usable) {
        String source = "redis_version:" + version;

        assertThat(SourceFence.stopsScripts(InfoReply.parse(source))).isEqualTo(usable);
        assertThat(check(source, "redis_version:7.0.15", ShardSlots.NONE)
                        .message()
                        .contains("stop the writers yourself"))
                .isNotEqualTo(usable);
    }

    @Test
    void scoresAreEqualHoweverAVersionPrintsThem() {
        assertThat(KeyDigests.digest("zset", reply("a", "0.10000000000000001", "b", "inf")))
                .isEqualTo(KeyDigests.digest("zset", reply("a", "0.1", "b", "inf")))
                .isNotEqualTo(KeyDigests.digest("zset", reply("a", "0.2", "b", "inf")));
    }

    private static List<byte[]> reply(String... parts) {
        return Stream.of(parts)
                .map(part -> part.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    private static StatusCondition check(String source, String target, ShardSlots slots) {
        SourceFacts facts = new SourceFacts(
                "old:6379", InfoReply.parse(source), slots, Optional.empty(), true, true, Optional.empty());
        return Compatibility.of(Mode.Cluster, List.of(facts), new Target(Mode.Cluster, InfoReply.parse(target), 1));
    }
}
