package io.redtier.operator.rediscluster.adoption;

import static io.redtier.operator.rediscluster.adoption.EarlierObjects.NEW_UID;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.PodIdentity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FoundObjectsTest {

    private final EarlierObjects objects = EarlierObjects.of(Specs.sentinel());

    @Test
    void podsKeepTheirIdAndTheirTemplateInTheSameNamespace() {
        RedisCluster cluster = objects.successor("shop");

        objects.foundBy(cluster).identity(Optional.empty()).applyTo(cluster);

        assertThat(PodIdentity.of(cluster)).isEqualTo(new PodIdentity("c1", "c1"));
        assertThat(EarlierObjects.of(cluster).set().getSpec())
                .isEqualTo(objects.set().getSpec());
    }

    @Test
    void aCopyGetsANewIdAndKeepsItAfterItHasRewrittenItsObjects() {
        RedisCluster copy = objects.successor("staging");
        objects.foundBy(copy).identity(Optional.empty()).applyTo(copy);

        FoundObjects rewritten = EarlierObjects.of(copy).foundBy(objects.successor("staging"));

        assertThat(rewritten.isCopy()).isFalse();
        assertThat(rewritten.identity(Optional.empty())).isEqualTo(new PodIdentity("c1", NEW_UID));
    }

    @Test
    void readsTheObjectsOfVersionsWithoutAnIdentityFile() {
        objects.configMap().getData().remove(PodIdentity.FILE);

        assertThat(objects.foundBy(objects.successor("shop")).identity(Optional.empty()))
                .isEqualTo(new PodIdentity("c1", "c1"));
        assertThat(objects.foundBy(objects.successor("staging")).identity(Optional.empty()))
                .isEqualTo(new PodIdentity("c1", NEW_UID));
    }

    @Test
    void aRestoreWithoutPodsGetsANewId() {
        FoundObjects found = new FoundObjects(objects.successor("shop"), List.of(objects.configMap()), List.of());

        assertThat(found.identity(Optional.empty())).isEqualTo(new PodIdentity(NEW_UID, NEW_UID));
    }

    @Test
    void namesTheImmutableFieldsThatDiffer() {
        RedisCluster other = Specs.persistent();
        other.getMetadata().setUid(NEW_UID);
        other.getSpec().getAuth().setEnabled(false);

        assertThat(ImmutableFields.required(objects.foundBy(other)))
                .containsExactly("spec.persistence.mode: None", "spec.auth.enabled: true");
        other.getSpec().setMode(Mode.Standalone);
        assertThat(ImmutableFields.required(objects.foundBy(other))).contains("spec.mode: Sentinel");
        for (RedisCluster same : List.of(Specs.standalone(), Specs.persistent(), Specs.sharded(), Specs.encrypted())) {
            EarlierObjects earlier = EarlierObjects.of(same);
            assertThat(ImmutableFields.required(earlier.foundBy(earlier.successor("shop"))))
                    .isEmpty();
        }
    }
}
