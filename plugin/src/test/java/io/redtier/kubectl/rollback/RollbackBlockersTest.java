package io.redtier.kubectl.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollbackBlockersTest {

    @Test
    void namesEachSettingThatEarlierVersionsCannotManage() throws IOException {
        assertThat(
                        blockers(
                                "'auth': {'defaultUser': 'Client'}, 'sentinel': {'primaryName': 'mymaster'}, 'cluster': {'announceHostnames': true}"))
                .map(blocker -> blocker.split(" ", 2)[0])
                .containsExactly(
                        "spec.auth.defaultUser", "spec.sentinel.primaryName", "spec.cluster.announceHostnames");
    }

    @Test
    void acceptsValuesThatEqualTheDefaults() throws IOException {
        assertThat(blockers("")).isEmpty();
        assertThat(blockers("'auth': {'defaultUser': 'Administrator'}, 'sentinel': {'primaryName': 'shop'}"))
                .isEmpty();
    }

    @Test
    void namesACachePolicyWithOnlyAPrefix() throws IOException {
        ObjectMapper json = new ObjectMapper();

        assertThat(RollbackBlockers.ofCachePolicy(json.readTree("{\"spec\": {\"caches\": {}}}")))
                .hasSize(1);
        assertThat(RollbackBlockers.ofCachePolicy(json.readTree("{\"spec\": {\"locks\": {\"a\": {}}}}")))
                .isEmpty();
    }

    private static List<String> blockers(String spec) throws IOException {
        return RollbackBlockers.of(new ObjectMapper()
                .readTree(("{'metadata': {'name': 'shop'}, 'spec': {" + spec + "}}").replace('\'', '"')));
    }
}
