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
    void shortensALongDefaultName() {
        assertThat(RestoreManifest.defaultName("a".repeat(40))).hasSize(40).endsWith("a-restored");
    }
}
