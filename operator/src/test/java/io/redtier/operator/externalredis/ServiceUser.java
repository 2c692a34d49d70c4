package io.redtier.operator.externalredis;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Connects the operator's side and instances of the library to a simulated service. */
record ServiceUser(SimulatedService service, ServiceProfile profile, Transport transport, Path directory) {

    static final NodeConnector CONNECTOR = new NodeConnector(Waits.LIMIT, Waits.LIMIT, Fence.open());
    static final String SAFE = "declared: {evictionPolicy: noeviction, durable: true}";

    /** Returns an ExternalRedis for the service, with the status of one observation. */
    ExternalRedis observe(String declared) {
        ExternalRedis external = Serialization.unmarshal(
                """
                metadata: {namespace: shop, name: managed, uid: one, generation: 1}
                spec: {mode: %s, endpoints: [{host: localhost, port: %s}], auth: {secretRef: {name: login}},
                       tls: {enabled: %s}, %s}
                """.formatted(
                                profile.clusterMode() ? "Cluster" : "Standalone",
                                service.port(),
                                transport.tls().isPresent(),
                                declared),
                ExternalRedis.class);
        ExternalAccess access = new ExternalAccess(
                Optional.of(new ExternalAccess.Login(null, SimulatedService.PASSWORD)),
                Optional.empty(),
                Map.of(),
                transport,
                List.of());
        Look look = new Observation(new Servers(CONNECTOR)).look(external, access, List.of(), user -> true);
        external.setStatus(ExternalStatus.of(external, look, Instant.now()));
        return external;
    }

    ClusterEndpoint endpoint(ExternalRedis external) {
        return new ClusterEndpoint(
                ExternalAddresses.nodes(external.getStatus(), NodeRole.Primary),
                List.of(),
                null,
                SimulatedService.PASSWORD,
                transport,
                true);
    }

    Redtier library(PolicyDocument document, String instance) throws IOException {
        Files.writeString(directory.resolve("shop.externalredis.managed.password"), SimulatedService.PASSWORD);
        return Redtier.builder()
                .document(document)
                .bindingDirectory(directory)
                .instanceName(instance)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    static Condition condition(ExternalRedis external, String type) {
        return Conditions.find(external.getStatus().getConditions(), type)
                .orElseThrow(() -> new AssertionError("the ExternalRedis has no condition " + type));
    }
}
