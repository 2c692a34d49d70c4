package io.redtier.operator.rediscluster.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RotationSpec;
import io.redtier.operator.acl.PasswordRotation;
import io.redtier.operator.rediscluster.Specs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OldConnectionsTest {

    @Test
    void connectionsAreClosedOnlyOnRequestAfterTheOverlapAndNotAgainByTheNextLeader() {
        RedisCluster cluster = Specs.sentinel();
        PasswordRotation overlapping = new PasswordRotation(Optional.of(Instant.EPOCH), "", Map.of("default", "hash"));
        PasswordRotation over = overlapping.after(Duration.ZERO, Instant.EPOCH);
        assertThat(OldConnections.areDue(cluster, over)).isFalse();
        cluster.getSpec().getAuth().setRotation(new RotationSpec());
        assertThat(OldConnections.areDue(cluster, over)).isFalse();

        cluster.getSpec().getAuth().getRotation().setCloseConnections(true);

        assertThat(List.of(
                        PasswordRotation.none(""),
                        overlapping,
                        over,
                        PasswordRotation.parse(over.withConnectionsClosed().text())))
                .filteredOn(rotation -> OldConnections.areDue(cluster, rotation))
                .containsExactly(over);
    }
}
