package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.externalaccess.ExternalDisruptionBudget;
import io.redtier.operator.rediscluster.externalaccess.ExternalGateway;
import io.redtier.operator.rediscluster.externalaccess.ExternalNetworkPolicy;
import io.redtier.operator.rediscluster.externalaccess.ExternalPorts;
import io.redtier.operator.rediscluster.externalaccess.ExternalPorts.ExternalPort;
import io.redtier.operator.rediscluster.externalaccess.ExternalService;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.resources.BindingSecret.Login;
import io.redtier.operator.rediscluster.resources.DisruptionBudgets.RedisDisruptionBudget;
import io.redtier.operator.rediscluster.resources.DisruptionBudgets.SentinelDisruptionBudget;
import io.redtier.operator.rediscluster.resources.Services.NodesService;
import io.redtier.operator.rediscluster.resources.Services.PrimaryService;
import io.redtier.operator.rediscluster.resources.Services.ReadService;
import io.redtier.operator.rediscluster.resources.Services.SentinelNodesService;
import io.redtier.operator.rediscluster.resources.Services.SentinelService;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import io.redtier.operator.rediscluster.users.UserPlans;
import io.redtier.operator.webhook.InjectionSettings;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The objects of a RedisCluster are those of the golden files, one file for each kind of RedisCluster. With
 * {@code -Dgolden.update} the files are written anew: read the difference before you commit it.
 */
class DesiredObjectsTest {

    private static final InjectionSettings SETTINGS = new SmallRyeConfigBuilder()
            .withMapping(InjectionSettings.class)
            .build()
            .getConfigMapping(InjectionSettings.class);

    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    static Stream<Arguments> clusters() {
        return Stream.of(
                arguments("sentinel", Specs.sentinel()),
                arguments("persistent", Specs.persistent()),
                arguments("standalone", Specs.standalone()),
                arguments("cluster", Specs.sharded()),
                arguments("tls", Specs.encrypted()),
                arguments("external", Specs.external()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("clusters")
    void objects(String name, RedisCluster cluster) throws IOException {
        String actual = objects(cluster).stream().map(Serialization::asYaml).collect(Collectors.joining());
        Path file = GOLDEN.resolve(name + ".yaml");
        if (System.getProperty("golden.update") != null) {
            Files.createDirectories(GOLDEN);
            Files.writeString(file, actual);
        }

        assertThat(actual).isEqualTo(Files.readString(file, StandardCharsets.UTF_8));
    }

    @Test
    void everyPodGetsTheSecretsThatItsOwnUsersNeed() {
        Secret secret = UsersSecret.desired(Specs.sentinel(), UserPlans.files(UserPlans.plan("secret")));

        assertThat(secret.getData())
                .containsOnlyKeys(
                        "operator",
                        "replication",
                        "sentinel",
                        "probe",
                        "pod",
                        "exporter",
                        "default",
                        "users.conf",
                        "sentinel-users.conf");
    }

    @Test
    void anEarlierOperatorTakesTheUserForAppsForOneOfAWorkloadAndKeepsIt() {
        Secret secret = ClientSecret.desired(Specs.sentinel(), "secret");

        assertThat(UserSecret.is(secret)).isTrue();
        assertThat(UserSecret.read(secret)).contains(ClientUser.withPassword("secret"));
        assertThat(UserSecret.workloadOf(secret))
                .as("whose policies may end it")
                .isEmpty();
    }

    @Test
    void redisHasTheTimeToSaveAsMuchAsTheMemoryLimitAllows() {
        RedisCluster cluster = Specs.persistent();
        assertThat(RedisStatefulSet.graceSeconds(cluster)).isEqualTo(60);

        cluster.getSpec().getPersistence().setMode(PersistenceMode.Snapshot);
        assertThat(RedisStatefulSet.graceSeconds(cluster)).isEqualTo(3600);

        cluster.getSpec()
                .setResources(new ResourceRequirementsBuilder()
                        .addToLimits("memory", new Quantity("2G"))
                        .build());
        assertThat(RedisStatefulSet.graceSeconds(cluster)).isEqualTo(60 + 100);
    }

    @Test
    void asLongAsAScaleInIsNotOverEveryPodThatStillIsIsAsked() {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setReplicas(0);

        assertThat(ConfigurationMap.desired(cluster, 6, NodeConfig.initial(cluster))
                        .getData()
                        .get("start.env"))
                .contains("SHARDS=3\n")
                .containsPattern("PEERS=\"shop-0.* shop-5[.]shop-nodes[.]shop[.]svc\"");
    }

    private static List<HasMetadata> objects(RedisCluster cluster) {
        // The scripts have their own test, on real Redis.
        var config = ConfigurationMap.desired(cluster, ClusterSpec.dataPods(cluster), NodeConfig.initial(cluster));
        ConfigurationMap.SCRIPTS.forEach(config.getData()::remove);
        boolean tls = ClusterSpec.wantsTls(cluster);
        Optional<String> certificate = tls ? Optional.of("1f") : Optional.empty();
        List<HasMetadata> all = new ArrayList<>(List.of(
                config,
                AuthSecret.desired(cluster, "secret"),
                BindingSecret.desired(
                        cluster,
                        Optional.of(new Login(ClientUser.NAME, "p@ss word")),
                        tls,
                        tls ? Map.of("ca.crt", "1f") : Map.of()),
                ClientSecret.desired(cluster, "p@ss word"),
                PrimaryService.desired(cluster),
                NodesService.desired(cluster),
                RedisStatefulSet.desired(cluster, "redis", ClusterSpec.dataPods(cluster), NodeConfig.initial(cluster)),
                RedisDisruptionBudget.desired(cluster),
                ClientNetworkPolicy.desired(cluster, Optional.of("redtier-system"))));
        if (!ClusterSpec.isSharded(cluster)) {
            all.add(5, ReadService.desired(cluster, cluster.getSpec().getReplicas() > 0));
        }
        if (ClusterSpec.hasSentinels(cluster)) {
            all.addAll(List.of(
                    SentinelService.desired(cluster),
                    SentinelNodesService.desired(cluster),
                    SentinelStatefulSet.desired(cluster, "redis", certificate),
                    SentinelDisruptionBudget.desired(cluster)));
        }
        if (cluster.getSpec().getExternalAccess() != null) {
            all.add(ExternalService.desired(cluster, ClusterSpec.dataPods(cluster)));
            all.add(ExternalGateway.desired(
                    cluster,
                    SETTINGS,
                    "192.0.2.1",
                    ExternalPorts.of(cluster, ClusterSpec.dataPods(cluster)).stream()
                            .collect(Collectors.toMap(ExternalPort::port, port -> 30000 + port.port() % 1000)),
                    ClusterSpec.dataPods(cluster),
                    Optional.of("no"),
                    TlsPolicy.of(cluster.getSpec().getTls())));
            all.add(ExternalNetworkPolicy.desired(cluster));
            all.add(ExternalDisruptionBudget.desired(cluster));
        }
        return all;
    }
}
