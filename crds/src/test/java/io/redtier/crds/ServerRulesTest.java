package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The validation rules of the server, its modules and its TLS settings. */
class ServerRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version: "7.0"                 | Redis 7.0.15 | server: Valkey, version: "9.1" |
            version: "7.2"                 | Redis 7.2.11 | server: Valkey, version: "8.0" |
            version: "7.2"                 | Redis 7.4.2  | server: Valkey, version: "8.0" | Valkey cannot read the data
            version: "8.0"                 | Redis 8.0.2  | server: Valkey, version: "8.0" | migrate the data
            image: "redis:8.8"             | Redis 8.8.0  | server: Valkey, version: "9.1" | Valkey cannot read the data
            image: "valkey/valkey:9.1"     | Valkey 9.1.2 | server: Valkey, version: "9.1" |
            version: "9.1"                 |              | server: Valkey, version: "9.1" |
            version: "8.1"                 | Valkey 8.1.1 | server: Valkey, version: "8.1" |
            version: "8.1"                 | Valkey 8.1.1 | version: "9.1"                 |
            server: Valkey, version: "8.0" | Valkey 8.0.1 | server: Redis, version: "8.8"  |
            server: Valkey, version: "8.0" | Valkey 8.0.1 | server: Redis, version: "7.0"  | to Redis 7.2 or later
            server: Valkey, version: "8.0" | Valkey 8.1.1 | version: "8.8"                 | migrate the data
            server: Redis, version: "8.8"  | Valkey 8.0.1 | server: Redis, version: "7.0"  | to Redis 7.2 or later
            server: Valkey, version: "8.0" | Redis 7.0.15 | version: "7.0"                 |
            server: Redis, version: "9.1"  | Valkey 9.1.2 | server: Redis, version: "9.1", paused: true |
            """)
    void aChangeOfTheServerDependsOnWhatRuns(String before, String running, String after, String message)
            throws Exception {
        ObjectNode stored = Resources.schema(read(before)).admit(read(before), null);
        ObjectNode changed = read(after);
        if (running != null) {
            String[] server = running.split(" ", 2);
            stored.putObject("status").put("server", server[0]).put("version", server[1]);
            changed.set("status", stored.get("status"));
        }

        assertAdmission(changed, stored, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            8.0 | 8.0.2  | 7.0 | AppendOnly | cannot read the data of the later version
            8.0 | 8.0.2  | 7.2 | Snapshot   | cannot read the data of the later version
            7.2 | 7.2.11 | 7.0 | AppendOnly | cannot read the data of the later version
            8.0 | 8.0.2  | 7.4 | AppendOnly |
            8.0 | 8.0.2  | 7.0 | None       |
            8.0 | 7.0.15 | 7.0 | AppendOnly |
            8.0 | 7.2.11 | 7.2 | AppendOnly |
            7.0 | 8.0.2  | 7.0 | AppendOnly |
            """)
    void aDowngradeDependsOnWhatThePrimaryRuns(
            String before, String running, String after, String persistence, String message) throws Exception {
        String fields = "version: \"%s\", persistence: {mode: " + persistence
                + (persistence.equals("None") ? "}" : ", size: 1Gi}");
        ObjectNode stored =
                Resources.schema(read(fields.formatted(before))).admit(read(fields.formatted(before)), null);
        stored.putObject("status").put("server", "Redis").put("version", running);
        ObjectNode changed = read(fields.formatted(after));
        changed.set("status", stored.get("status"));

        assertAdmission(changed, stored, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            server: Valkey, image: "valkey/valkey:9.1"                  | server has no effect with image
            server: Valkey, version: "7.2"                              | Valkey version of 8.0 or later
            version: "8.8", modules: []                                 |
            version: "8.8", modules: [{name: rejson, args: [a b]}]      |
            version: "8.8", modules: [{name: ../../data/dump}]          | without a directory
            version: "8.8", modules: [{name: rejson.so}]                | without .so
            version: "8.8", modules: [{name: rejson}, {name: rejson}]   | only once
            version: "8.8", tls: {minVersion: TLSv1.3}                  |
            version: "8.8", tls: {minVersion: TLSv1.1}                  | supported values
            version: "8.8", tls: {cipherSuites: []}                     | add a cipher suite for TLS 1.3
            version: "8.8", tls: {cipherSuites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]} | add a cipher suite for TLS 1.3
            version: "8.8", tls: {minVersion: TLSv1.3, cipherSuites: [TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]} | have no effect
            version: "8.8", config: {tls-protocols: TLSv1.3}            | set by spec.tls.minVersion
            version: "8.8", config: {tls-port: "1"}                     | remove ["tls-port"] from config
            version: "8.8", config: {tls-session-caching: "no"}         |
            """)
    void validatesANewRedisCluster(String fields, String message) throws Exception {
        assertAdmission(read(fields), null, message);
    }

    private static void assertAdmission(ObjectNode sent, ObjectNode stored, String message) {
        if (message == null) {
            assertThatCode(() -> Resources.schema(sent).admit(sent, stored)).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(() -> Resources.schema(sent).admit(sent, stored)).hasMessageContaining(message);
        }
    }

    private static ObjectNode read(String fields) throws Exception {
        return (ObjectNode) Resources.YAML.readTree("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop, namespace: shop}
                spec: {mode: Standalone, memory: {maxMemory: 256Mi}, %s}
                """.formatted(fields));
    }
}
