package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What we tell people to write is what an API server takes, whole, and what the Java types can hold. */
class ExamplesTest {

    static List<Path> examples() {
        return Resources.files(Path.of("examples"));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void isAdmittedWholeAndKeptByTheJavaTypes(Path example) throws Exception {
        for (ObjectNode resource : Resources.read(example)) {
            assertThat(Resources.schema(resource).unknownFields(resource)).isEmpty();

            ObjectNode admitted = Resources.schema(resource).admit(resource, null);

            assertThat(Resources.roundTrip(admitted))
                    .isEqualTo(admitted.deepCopy().put("apiVersion", "redtier.io/" + ApiVersions.STORAGE));
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void saysFirstWhatItNeeds(Path example) throws Exception {
        String needs = Files.readString(example)
                .lines()
                .takeWhile(line -> line.startsWith("#"))
                .map(line -> line.substring(1).strip())
                .collect(Collectors.joining(" "))
                .replaceFirst(".*?(Needs: |$)", "");

        List<ObjectNode> resources = Resources.read(example);
        for (ObjectNode resource : resources) {
            assertThat(needs).contains(resource.at("/metadata/namespace").asText());
            resource.at("/spec/targetRefs").forEach(target -> assertThat(needs)
                    .contains(target.path("kind").asText() + " "
                            + target.path("name").asText()));
            String cluster = resource.at("/spec/clusterRef/name").asText();
            if (!cluster.isEmpty() && resources.stream().noneMatch(other -> isCluster(other, cluster))) {
                assertThat(needs)
                        .contains(examples().stream()
                                .filter(file ->
                                        Resources.read(file).stream().anyMatch(other -> isCluster(other, cluster)))
                                .map(file -> "RedisCluster " + cluster + " (" + file.getFileName() + ")")
                                .toList());
            }
        }
    }

    @Test
    void noTwoDescribeTheSameObject() {
        assertThat(examples().stream().flatMap(file -> Resources.read(file).stream()))
                .extracting(resource -> resource.path("kind").asText() + " "
                        + resource.at("/metadata/namespace").asText() + "/"
                        + resource.at("/metadata/name").asText())
                .doesNotHaveDuplicates();
    }

    private static boolean isCluster(ObjectNode resource, String name) {
        return List.of("RedisCluster", "ExternalRedis")
                        .contains(resource.path("kind").asText())
                && resource.at("/metadata/name").asText().equals(name);
    }
}
