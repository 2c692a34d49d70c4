package io.redtier.operator.policy.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.runtime.document.Workload;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UserGrantsTest {

    private final Map<String, Secret> secrets = new HashMap<>();
    private final UserGrants grants = new UserGrants(
            new ReadAfterWriteCache<>(null, (namespace, name) -> secrets.get(name)),
            new KeyPrefixOwnership(),
            claim -> {},
            10_000);

    @Test
    void thePrefixesOfANamespaceAreBoundedAndLeaveRoomForOthers() {
        Secret first = add("crowd", "first");
        add("crowd", "excess");
        add("other", "neighbor");

        assertThat(grants.all())
                .extracting(user -> user.workload().name())
                .containsExactlyInAnyOrder("first", "neighbor");
        assertThat(grants.hasRoom("crowd")).isFalse();

        grants.changed(secrets.remove(first.getMetadata().getName()));
        assertThat(grants.hasRoom("crowd")).isTrue();
    }

    private Secret add(String namespace, String name) {
        RedisCluster cluster = new RedisCluster();
        cluster.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName("redis")
                .withUid("uid")
                .build());
        Workload workload = new Workload(namespace, "Deployment", name);
        var prefixes = new TreeSet<>(
                IntStream.range(0, 15).mapToObj(i -> name + i + ":").toList());
        Secret secret = UserSecret.of(
                cluster,
                workload,
                AclUser.withPassword(WorkloadUser.name(workload), "password", WorkloadUser.rules(workload, prefixes)));
        secrets.put(secret.getMetadata().getName(), secret);
        grants.changed(secret);
        return secret;
    }
}
