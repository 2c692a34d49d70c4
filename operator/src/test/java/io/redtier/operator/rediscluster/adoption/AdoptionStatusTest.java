package io.redtier.operator.rediscluster.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RestoreSpec;
import io.redtier.crds.rediscluster.SecretKeyRef;
import io.redtier.operator.acl.PasswordConsent;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.rediscluster.model.Restoration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class AdoptionStatusTest {

    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    private final RedisCluster earlier = Specs.sentinel();

    @Test
    void anOrdinaryRedisClusterHasNothingToRecall() {
        assertThat(adopt().getStatus()).isNull();
    }

    @Test
    void recallsAnAutomaticUpgrade() {
        setStatus("update: {from: '7.0', version: 7.0.15, phase: Done}");

        assertThat(adopt().getStatus().getUpdate())
                .isEqualTo(earlier.getStatus().getUpdate());
    }

    @Test
    void loadsABackupAgainOnlyIfItWasStillLoading() {
        earlier.getSpec().setRestoreFrom(new RestoreSpec());
        assertThat(Restoration.isUnderWay(adopt())).isTrue();

        setStatus("lastPrimary: shop-0");
        assertThat(Restoration.isUnderWay(adopt())).isFalse();
    }

    @Test
    void aTemplateOfVersion020GetsNoMeshSettingsAndSecretsStillNeedTheirLabel() {
        setStatus("conditions: [{type: Ready, status: 'True'}]");
        SecretKeyRef ref = new SecretKeyRef();
        ref.setName("foreign");
        ref.setKey("password");
        earlier.getSpec().getAuth().setPasswordSecretRef(ref);

        RedisCluster cluster = adopt();

        assertThat(MeshMembership.of(cluster)).isEmpty();
        assertThat(PasswordConsent.isGiven(
                        cluster,
                        ref,
                        new SecretBuilder().withNewMetadata().endMetadata().build()))
                .isFalse();
    }

    private void setStatus(String yaml) {
        earlier.setStatus(Serialization.unmarshal("---\n" + yaml, RedisClusterStatus.class));
    }

    private RedisCluster adopt() {
        EarlierObjects objects = EarlierObjects.of(earlier);
        RedisCluster cluster = objects.successor("shop");
        AdoptionStatus.recalled(objects.foundBy(cluster), NOW).ifPresent(cluster::setStatus);
        return cluster;
    }
}
