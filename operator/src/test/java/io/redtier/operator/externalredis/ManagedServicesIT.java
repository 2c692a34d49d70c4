package io.redtier.operator.externalredis;

import static io.redtier.operator.externalredis.ServiceProfile.AZURE_ENTERPRISE;
import static io.redtier.operator.externalredis.ServiceProfile.AZURE_OSS;
import static io.redtier.operator.externalredis.ServiceProfile.ELASTICACHE;
import static io.redtier.operator.externalredis.ServiceProfile.ELASTICACHE_SERVERLESS;
import static io.redtier.operator.externalredis.ServiceProfile.MEMORYDB;
import static io.redtier.operator.externalredis.ServiceProfile.REDIS_CLOUD;
import static io.redtier.operator.externalredis.ServiceProfile.REDIS_SOFTWARE;
import static io.redtier.operator.externalredis.ServiceUser.CONNECTOR;
import static io.redtier.operator.externalredis.ServiceUser.SAFE;
import static io.redtier.operator.externalredis.ServiceUser.condition;
import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Generations;
import io.redtier.compiler.rules.Resolution;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocumentSync;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.operator.usage.ClusterSampler;
import io.redtier.operator.usage.ClusterUsage;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.NodeSampler;
import io.redtier.operator.usage.Owner;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.tls.PemContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Runs the operator's side and the library against simulations of managed Redis services. */
@Isolated("changes Java's trust store")
class ManagedServicesIT {

    private static final String TRUST_STORE = "javax.net.ssl.trustStore";

    private final Map<Object, Object> before = Map.copyOf(System.getProperties());

    @TempDir
    Path directory;

    private SimulatedService service;
    private ServiceUser user;
    private Transport transport = Transport.PLAIN;

    static Stream<ServiceProfile> profiles() {
        return Stream.of(
                ELASTICACHE_SERVERLESS,
                ELASTICACHE,
                MEMORYDB,
                AZURE_OSS,
                AZURE_ENTERPRISE,
                REDIS_CLOUD,
                REDIS_SOFTWARE);
    }

    @AfterEach
    void stop() throws IOException {
        for (String property : List.of(TRUST_STORE, TRUST_STORE + "Password")) {
            System.getProperties().compute(property, (name, value) -> before.get(name));
        }
        service.close();
    }

    /** Every server is declared safe, so that all features of the library meet the restrictions of every profile. */
    @ParameterizedTest
    @MethodSource("profiles")
    void policiesWorkWithTheDocumentedCommands(ServiceProfile profile) throws Exception {
        start(profile, profile.equals(AZURE_OSS) ? publicCertificate("localhost") : ServerSocketFactory.getDefault());
        ExternalRedis external = user.observe(SAFE);
        assertThat(condition(external, "Ready").getStatus())
                .as(condition(external, "Ready").getMessage())
                .isEqualTo("True");
        assertThat(external.getStatus().getWorkloadLogins()).isEqualTo(WorkloadLogins.Shared);
        assertThat(external.getStatus().getSharded()).isEqualTo(profile.singleSlot() && !profile.clusterMode());
        Resolution resolution = ExternalPolicies.resolve(external, LibraryWorkout.POLICY, LibraryWorkout.LIMITS);
        Acceptance verdict = ExternalPolicies.verdict(resolution);
        assertThat(verdict.isAccepted()).as(verdict.message()).isTrue();
        Acceptance limits = ExternalPolicies.verdictOnLimits(resolution);
        assertThat(limits.isAccepted()).as(limits.message()).isTrue();
        assertThat(verdict.warnings())
                .filteredOn(warning -> !warning.contains("INFO"))
                .hasSize(profile.disabled().contains("ROLE") ? 1 : 0)
                .allMatch(warning -> warning.contains("does not have the ROLE command"));

        PolicyDocument document = resolution.document().orElseThrow().withGeneration(1);
        RedisDocuments documents = new RedisDocuments(CONNECTOR);
        ClusterEndpoint endpoint = user.endpoint(external);
        storeAndRead(documents, endpoint, document);
        try (Redtier redtier = user.library(document, "catalog-0");
                Redtier other = user.library(document, "catalog-1")) {
            LibraryWorkout.run(redtier, profile.equals(ELASTICACHE_SERVERLESS) ? 2_100 : 10);
            NearCacheWorkout near = new NearCacheWorkout(redtier, other);
            near.changeInTheLibrary();
            near.changeInTheOperator(documents, endpoint, document);
            eventually("the operator reads the instance's report")
                    .until(
                            () -> documents
                                    .readHash(endpoint, KeySchema.reportsKey(document.workload()))
                                    .orElseThrow()
                                    .values()
                                    .stream()
                                    .anyMatch(report -> report.contains("catalog-0")));
        }

        assertThat(service.violations())
                .as("all but the operator's test for shards")
                .isSubsetOf("script with redtier:probe:{a}");
        String page = Files.readString(Path.of("../docs/external-redis.md"));
        String section = page.substring(page.indexOf("## Commands"), page.indexOf("## Conditions"));
        assertThat(service.commands())
                .filteredOn(command -> !section.contains("`" + command + "`") && !section.contains("`" + command + " "))
                .as("commands that docs/external-redis.md does not list")
                .isEmpty();
    }

    private static void storeAndRead(RedisDocuments documents, ClusterEndpoint endpoint, PolicyDocument document) {
        Clock clock = Clock.systemUTC();
        RedisDocumentSync sync = new RedisDocumentSync(
                KeySchema.policyKey(document.workload()),
                documents,
                new EndpointBackoff(clock, Duration.ofSeconds(1), Duration.ofSeconds(1)),
                clock,
                Duration.ZERO);
        Map<ClusterId, ClusterEndpoint> endpoints = Map.of(new ClusterId("shop", "managed"), endpoint);
        Map<ClusterId, String> problems = new TreeMap<>();
        sync.write(endpoints, document, Generations.json(document), problems);

        assertThat(sync.refresh(endpoints, problems)).hasSize(1);
        assertThat(problems).isEmpty();
    }

    @Test
    void keysAreOnlyCountedOnAServiceWithoutMemoryUsage() throws IOException {
        start(ELASTICACHE_SERVERLESS, ServerSocketFactory.getDefault());
        String address = "127.0.0.1:" + service.port();
        try (Jedis redis = CONNECTOR.open(HostAndPort.from(address), null, SimulatedService.PASSWORD, transport)) {
            redis.set("session", "x");
        }

        ClusterUsage usage = new ClusterSampler(CONNECTOR, Clock.systemUTC())
                .round(
                        new ClusterSampler.Primaries(List.of(address), null, SimulatedService.PASSWORD, transport),
                        KeyOwners.of(Map.of()),
                        NodeSampler.KEYS_PER_SECOND,
                        Runnable::run)
                .join();

        assertThat(usage.detail()).isEqualTo(ClusterUsage.Detail.COUNTS);
        assertThat(usage.of(Owner.NOBODY).keysWithoutTtl()).isEqualTo(1);
    }

    @Test
    void anEvictionPolicyThatIsNotReportedIsUnknownUntilItIsDeclared() throws IOException {
        start(ELASTICACHE_SERVERLESS, ServerSocketFactory.getDefault());
        String lock = "locks: {payment: {lease: 10s}}";

        ExternalRedis silent = user.observe("declared: {}");
        assertThat(silent.getStatus().getEvictionPolicy()).isNull();
        assertThat(silent.getStatus().getAppendOnly()).isNull();
        assertThat(condition(silent, "KeepsKeys").getStatus()).isEqualTo("Unknown");
        assertThat(rejection(silent, lock)).contains("does not report", "spec.declared.evictionPolicy");

        ExternalRedis declared = user.observe("declared: {evictionPolicy: volatile-lru}");
        assertThat(condition(declared, "KeepsKeys").getReason()).isEqualTo("MayEvict");
        assertThat(rejection(declared, lock)).contains("volatile-lru");
    }

    @Test
    void aQueueNeedsAnAppendOnlyFileOrDeclaredDurability() throws IOException {
        start(MEMORYDB, ServerSocketFactory.getDefault());

        assertThat(rejection(user.observe("declared: {}"), "queues: {mail: {}}"))
                .contains("spec.declared.durable");
    }

    @Test
    void operatorAndLibraryNameTheMissingWaitCommand() throws IOException {
        start(REDIS_CLOUD, ServerSocketFactory.getDefault());
        ExternalRedis external = user.observe(SAFE);

        assertThat(external.getStatus().getMissingCommands()).containsExactly("ROLE", "WAIT", "INFO");
        assertThat(rejection(external, "locks: {payment: {lease: 10s, minReplicasAcked: 1}}"))
                .contains("does not have the WAIT command");

        byte[] json = PolicyDocuments.write(ExternalPolicies.resolve(external, "locks: {payment: {lease: 10s}}")
                .document()
                .orElseThrow()
                .withGeneration(1));
        String acknowledged = new String(json, UTF_8).replaceAll("(\"minReplicasAcked\" ?: ?)0", "$11");
        try (Redtier redtier = user.library(PolicyDocuments.read(acknowledged.getBytes(UTF_8)), "catalog-0")) {
            assertThatThrownBy(() -> redtier.lock("payment").tryAcquire("order"))
                    .hasMessageContainingAll("needs the WAIT command", "set minReplicasAcked to 0");
        }
    }

    @Test
    void aPublicCertificateForAnotherHostIsRejected() throws Exception {
        start(AZURE_OSS, publicCertificate("other.example.com"));

        assertThat(condition(user.observe(SAFE), "Ready").getReason()).isEqualTo("CertificateRefused");
    }

    private void start(ServiceProfile simulated, ServerSocketFactory sockets) throws IOException {
        service = new SimulatedService(simulated, directory, sockets);
        user = new ServiceUser(service, simulated, transport, directory);
    }

    /** Returns sockets with a certificate for this host alone, from a CA that is put into Java's trust store. */
    private ServerSocketFactory publicCertificate(String host) throws IOException, GeneralSecurityException {
        GivenCertificates given = GivenCertificates.of(host);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "ca",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(given.authority().getBytes(UTF_8))));
        Path file = directory.resolve("trust.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "changeit".toCharArray());
        }
        System.setProperty(TRUST_STORE, file.toString());
        System.setProperty(TRUST_STORE + "Password", "changeit");
        transport = Transport.tls("", "localhost", "");
        return PemContext.of(
                        given.authority(),
                        given.server().certificate() + given.server().key())
                .getServerSocketFactory();
    }

    private static String rejection(ExternalRedis external, String entries) {
        Acceptance verdict = ExternalPolicies.verdict(ExternalPolicies.resolve(external, entries));
        assertThat(verdict.isAccepted()).isFalse();
        return verdict.message();
    }
}
