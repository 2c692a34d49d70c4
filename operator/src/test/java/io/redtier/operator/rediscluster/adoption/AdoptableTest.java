package io.redtier.operator.rediscluster.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SecretKeyRef;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resources.AuthSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdoptableTest {

    private final RedisCluster cluster = Specs.sentinel();
    private final Secret secret = AuthSecret.desired(cluster, "password");

    @Test
    void adoptsAnObjectOfTheOperatorWithoutAnOwner() {
        assertThat(Adoptable.is(secret, cluster)).isTrue();
    }

    @Test
    void adoptsEveryObjectOfARedisClusterWithExternalAccess() throws IOException {
        String[] objects = Files.readString(Path.of("src/test/resources/golden/external.yaml"))
                .split("(?m)^(?=---$)", -1);

        assertThat(objects)
                .hasSizeGreaterThan(10)
                .allMatch(yaml -> Adoptable.is(new KubernetesSerialization().unmarshal(yaml), Specs.external()));
    }

    @Test
    void leavesAnObjectOfAnotherOwner() {
        secret.getMetadata()
                .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                        .withKind("SealedSecret")
                        .withUid("other")
                        .build()));

        assertThat(Adoptable.is(secret, cluster)).isFalse();
    }

    @Test
    void leavesAnObjectThatIsBeingDeleted() {
        secret.getMetadata().setDeletionTimestamp("2026-12-01T00:00:00Z");

        assertThat(Adoptable.is(secret, cluster)).isFalse();
    }

    @Test
    void leavesAnObjectOfAnotherRedisClusterWithTheSameName() {
        secret.getMetadata().getLabels().put(Labels.CLUSTER, "shop-auth");

        assertThat(Adoptable.is(secret, cluster)).isFalse();
    }

    @Test
    void leavesAUsersCopyThatHasTheLabels() {
        secret.getMetadata().setName("shop-auth-saved");

        assertThat(Adoptable.is(secret, cluster)).isFalse();
    }

    @Test
    void leavesAGeneratedPasswordThatTheSpecNowRefersTo() {
        SecretKeyRef ref = new SecretKeyRef();
        ref.setName("shop-auth");
        cluster.getSpec().getAuth().setPasswordSecretRef(ref);

        assertThat(Adoptable.is(secret, cluster)).isFalse();
    }
}
