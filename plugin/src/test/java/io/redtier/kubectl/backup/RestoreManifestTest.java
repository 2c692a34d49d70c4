package io.redtier.kubectl.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redtier.compiler.backups.SourceSpec;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RestoreManifestTest {
    private static final YAMLMapper YAML = new YAMLMapper();

    private static RestoreManifest manifest(String cluster, String name) throws IOException {
        BackupSummary backup =
                BackupSummary.of(YAML.readTree("{metadata: {name: one}, spec: {clusterRef: {name: shop}}}"));
        return RestoreManifest.of(backup, "redtier.io/v1", SourceSpec.of(YAML.readTree(cluster)), name);
    }

    @Test
    void hasTheVersionAndSizeThatTheDataNeeds() throws IOException {
        RestoreManifest manifest = manifest("""
                spec: {version: "8.0", shards: 3, autoscaling: {}, paused: true, source: {}, restoreFrom: {path: old}}
                status: {update: {from: "8.0", version: "8.2"}, autoscaling: {shards: 7}}
                """, "copy");

        assertThat(manifest.object().get("spec"))
                .isEqualTo(YAML.readTree("{version: '8.2', shards: 7, autoscaling: {}, restoreFrom: {backup: one}}"));
    }

    @Test
    void onlyAReplacementTakesTheExternalAddress() throws IOException {
        String source = "spec: {externalAccess: {host: redis.example.com}, tls: {secretRef: {name: own}}}";

        RestoreManifest copy = manifest(source, "copy");
        assertThat(copy.object().toString()).contains("secretRef").doesNotContain("redis.example.com");
        assertThat(String.join(" ", copy.notes())).contains("spec.externalAccess", "spec.tls.secretRef");
        assertThat(manifest(source, "shop").object().toString()).contains("redis.example.com");
    }

    @Test
    void aReplacementWithoutTlsIsToldToChoose() throws IOException {
        String source = "spec: {externalAccess: {type: NodePort}%s}";

        assertThat(manifest(source.formatted(""), "shop").notes())
                .singleElement()
                .asString()
                .contains("tls: {enabled: false}");
        assertThat(manifest(source.formatted(", tls: {enabled: false}"), "shop").notes())
                .isEmpty();
    }

    @Test
    void recordsNoPassword() throws IOException {
        String source = "spec: {config: {primaryauth: secret, primaryuser: ann, hz: '20'}}";

        assertThat(SourceSpec.of(YAML.readTree(source))).isEqualTo(YAML.readTree("{config: {hz: '20'}}"));
    }

    @Test
    void omitsWhatOnlyExistingRedisClustersMayKeep() throws IOException {
        RestoreManifest manifest = manifest("""
                spec: {mode: Standalone, sentinel: {quorum: 2}, config: {min-replicas-to-write: "1"},
                  persistence: {mode: None, size: 1Gi, storageClassName: fast}}
                """, "copy");

        String expected = "{mode: Standalone, config: {}, persistence: {mode: None}, restoreFrom: {backup: one}}";
        assertThat(manifest.object().get("spec")).isEqualTo(YAML.readTree(expected));
        assertThat(manifest.notes()).singleElement().asString().contains("min-replicas-to-write");
    }

    @Test
    void keepsTheWriteGuaranteeOfAnAutoscaledSource() throws IOException {
        RestoreManifest manifest = manifest("""
                spec: {mode: Sentinel, replicas: 3, sentinel: {quorum: 2}, config: {min-replicas-to-write: "2"},
                  autoscaling: {maxReplicas: 5}, persistence: {mode: Snapshot, size: 1Gi}}
                """, "copy");

        assertThat(manifest.object().toString()).contains("min-replicas-to-write", "quorum", "1Gi");
        assertThat(manifest.object().at("/spec/autoscaling/minReplicas").asInt())
                .isEqualTo(2);
    }

    @Test
    void aCopyTakesNoDnsNameOfItsSource() throws IOException {
        String source = """
                spec:
                  services:
                    primary: {annotations: {external-dns.alpha.kubernetes.io/hostname: a.example.com, team: web}}
                  podTemplate:
                    metadata:
                      labels: {app: redis}
                      annotations: {external-dns.alpha.kubernetes.io/internal-hostname: b.example.com}
                """;

        RestoreManifest copy = manifest(source, "copy");
        assertThat(copy.object().toString()).contains("team").doesNotContain("example.com");
        assertThat(String.join(" ", copy.notes())).contains("ExternalDNS", "pod labels");
        assertThat(manifest(source, "shop").object().toString()).contains("a.example.com", "b.example.com");
    }

    @Test
    void shortensALongDefaultName() {
        assertThat(RestoreManifest.defaultName("a".repeat(40))).hasSize(40).endsWith("a-restored");
    }

    @Test
    void omitsThePlaceholderOfAnUnsetRetentionCount() throws Exception {
        String source = "spec: {backup: {retention: {count: %d, maxAge: 720h}}}";

        assertThat(SourceSpec.of(YAML.readTree(source.formatted(1_000_005))))
                .isEqualTo(YAML.readTree("backup: {retention: {maxAge: 720h}}"));
        assertThat(SourceSpec.of(YAML.readTree(source.formatted(1000))))
                .isEqualTo(YAML.readTree("backup: {retention: {count: 1000, maxAge: 720h}}"));
    }
}
