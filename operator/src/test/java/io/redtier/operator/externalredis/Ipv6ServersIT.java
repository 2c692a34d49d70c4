package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.policy.publish.Bindings;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testredis.ConfiguredRedis;
import io.redtier.testredis.ReservedPorts;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** An ExternalRedis whose endpoint is an IPv6 address, from the operator's observation to the library, in every mode. */
class Ipv6ServersIT {

    private static final String HOST = "::1";

    private final List<ConfiguredRedis> servers = new ArrayList<>();
    private Transport transport = Transport.PLAIN;

    @TempDir
    Path directory;

    @BeforeEach
    void requireIpv6() throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName(HOST)) != null, "no IPv6 loopback address");
    }

    @AfterEach
    void stop() {
        servers.forEach(ConfiguredRedis::close);
    }

    @Test
    @Slow
    void standaloneWithTls() throws IOException {
        GivenCertificates given = GivenCertificates.of(HOST);
        Path ca = Files.writeString(directory.resolve("shop.externalredis.managed.ca.crt"), given.authority());
        Path certificate =
                Files.writeString(directory.resolve("tls.crt"), given.server().certificate());
        Path key =
                Files.writeString(directory.resolve("tls.key"), given.server().key());
        int port = ReservedPorts.next();
        start("tls-port %s\ntls-cert-file %s\ntls-key-file %s\ntls-ca-cert-file %s\ntls-auth-clients no"
                .formatted(port, certificate, key, ca));
        transport = Transport.tls(given.authority(), HOST, "");

        ExternalRedis external = useCache("mode: Standalone, tls: {}", port);

        Bindings.Binding binding = new Bindings.Binding(null);
        binding.add(ClusterFacts.of(external), null, Map.of());
        assertThat(decode(binding.data().get("host"))).isEqualTo(HOST);
        assertThat(URI.create(decode(binding.data().get("uri"))))
                .hasHost("[::1]")
                .hasPort(port);
    }

    @Test
    void sentinel() throws IOException {
        int primary = start("");
        int sentinel = start("sentinel monitor shop " + HOST + " " + primary + " 1", "--sentinel");

        useCache("mode: Sentinel, sentinel: {primaryName: shop}", sentinel);
    }

    @Test
    void cluster() throws IOException {
        int bus = ReservedPorts.next();
        int first = start("cluster-enabled yes\ncluster-config-file first.conf\ncluster-port " + bus);
        int second =
                start("cluster-enabled yes\ncluster-config-file second.conf\ncluster-port " + ReservedPorts.next());
        try (Jedis one = new Jedis(HOST, first);
                Jedis other = new Jedis(HOST, second)) {
            one.clusterAddSlotsRange(0, 8191);
            other.clusterAddSlotsRange(8192, 16_383);
            other.sendCommand(Protocol.Command.CLUSTER, "MEET", HOST, String.valueOf(first), String.valueOf(bus));
            eventually(() -> one.clusterInfo().contains("cluster_state:ok")
                    && other.clusterInfo().contains("cluster_state:ok"));
        }

        assertThat(useCache("mode: Cluster", first).getStatus().getNodes()).hasSize(2);
    }

    private ExternalRedis useCache(String spec, int port) {
        ExternalRedis external = Serialization.unmarshal("""
                metadata: {namespace: shop, name: managed, uid: one, generation: 1}
                spec: {%s, endpoints: [{host: "%s", port: %s}]}
                """.formatted(spec, HOST, port), ExternalRedis.class);
        ExternalAccess access = new ExternalAccess(Optional.empty(), Optional.empty(), Map.of(), transport, List.of());
        Look look = new Observation(new Servers(new NodeConnector(Waits.LIMIT, Waits.LIMIT, Fence.open())))
                .look(external, access, List.of(), user -> true);
        external.setStatus(ExternalStatus.of(external, look, Instant.now()));
        assertThat(external.getStatus().getServer())
                .as("%s", external.getStatus().getConditions())
                .isNotNull();

        byte[] document = PolicyDocuments.write(ExternalPolicies.resolve(external, "caches: {items: {ttl: 1h}}")
                .document()
                .orElseThrow()
                .withGeneration(1));
        try (Redtier redtier = Redtier.builder()
                .document(PolicyDocuments.read(document))
                .bindingDirectory(directory)
                .commandTimeout(Duration.ofSeconds(10))
                .build()) {
            Cache<String> items = redtier.cache("items", String.class);
            eventually(() -> IntStream.range(0, 20)
                    .allMatch(i -> items.put("item-" + i, "lamp")
                            && items.get("item-" + i, key -> "loaded").isHit()));
        }
        return external;
    }

    /** Starts a server on {@code ::1} alone, and returns its port. */
    private int start(String directives, String... options) throws IOException {
        int port = ReservedPorts.next();
        servers.add(new ConfiguredRedis(directory, HOST, port, directives, options));
        return port;
    }

    private static void eventually(Callable<Boolean> condition) {
        Waits.eventually().ignoreExceptions().until(condition);
    }

    private static String decode(String entry) {
        return new String(Base64.getDecoder().decode(entry), StandardCharsets.UTF_8);
    }
}
