package io.redtier.operator.rediscluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.directives.DirectiveNames;
import io.redtier.operator.rediscluster.config.ConfigChange;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DirectiveNamesTest {

    @Test
    void secondNamesOfDirectivesCountAsTheFirst() {
        assertThat(DirectiveNames.canonical(Map.of("min-slaves-to-write", "1", "timeout", "5")))
                .isEqualTo(Map.of("min-replicas-to-write", "1", "timeout", "5"));
        assertThat(DirectiveNames.canonical(Map.of("min-slaves-to-write", "1", "min-replicas-to-write", "2")))
                .as("who writes both means the one of today")
                .isEqualTo(Map.of("min-replicas-to-write", "2"));
        assertThat(DirectiveNames.canonical(Map.of("primaryauth", "x", "primaryuser", "y")))
                .as("spec.auth sets them")
                .isEmpty();
        assertThat(DirectiveNames.canonical(Map.of("server-cpulist", "0-1")))
                .as("Redis 7.0 knows only the name with an underscore")
                .isEqualTo(Map.of("server_cpulist", "0-1"));
        assertThat(DirectiveNames.canonical(null)).isEmpty();
    }

    @Test
    void whatNodesTookBeforeMayBeMissingInALaterVersion() {
        ConfigChange change = ConfigChange.of(
                Map.of("maxmemory", "100"),
                Map.of("hz", "20", "timeout", "7"),
                new TreeMap<>(Map.of("maxmemory", "100", "hz", "20", "timeout", "5", "dynamic-hz", "no")),
                Map.of(),
                Set.of(),
                7);

        assertThat(change.settled())
                .as("dynamic-hz goes back to its default, hz stays; timeout is to change, so the node has to take it")
                .containsExactlyInAnyOrder("dynamic-hz", "hz", "maxmemory");
    }
}
