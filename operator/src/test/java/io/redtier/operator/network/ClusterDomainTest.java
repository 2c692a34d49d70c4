package io.redtier.operator.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDomainTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "search redtier.svc.example.internal svc.example.internal example.internal, example.internal",
        "search svc.svc.k8s svc.k8s k8s eu-west-1.compute.internal, k8s",
        "search corp.example redtier.svc.Example.Org. svc.Example.Org. Example.Org., example.org",
        "search team.svc.corp.example corp.example, cluster.local",
        "search a.svc.corp svc.corp.example, cluster.local",
        "'# search a.svc.old svc.old old', cluster.local"
    })
    void detectsOnlyTheSearchDomainsOfAKubelet(String line, String domain) throws IOException {
        Path file = Files.writeString(directory.resolve("resolv.conf"), "nameserver fd00::a\n" + line + "\n");

        assertThat(ClusterDomain.detect(file).name()).isEqualTo(domain);
    }

    @Test
    void usesTheDefaultWithoutAResolverConfiguration() {
        assertThat(ClusterDomain.detect(directory.resolve("missing"))).isEqualTo(ClusterDomain.DEFAULT);
    }

    @Test
    void prefersTheConfiguredDomain() {
        assertThat(ClusterDomain.of(Optional.of("example.internal")).qualify("shop.shop.svc"))
                .isEqualTo("shop.shop.svc.example.internal");
    }
}
