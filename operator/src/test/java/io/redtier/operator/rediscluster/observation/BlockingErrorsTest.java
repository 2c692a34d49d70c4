package io.redtier.operator.rediscluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.BlockingError;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockingErrorsTest {

    private static final RedisCluster CATALOG = catalog();

    @Test
    void aForeignObjectUnderANameThatIsNeededIsNamed() {
        assertThat(nameConflict(conflict("services", "catalog"), service("other")))
                .contains(new BlockingError(
                        ConfigurationApplied.NAME_TAKEN,
                        "a name that this RedisCluster needs is taken by an object that it does not own:"
                                + " Service catalog in namespace shop. Delete or rename that object, or create the"
                                + " RedisCluster under another name"));
        assertThat(nameConflict(conflict("services", "catalog"), service(null))).isPresent();
    }

    @Test
    void whatHasJustBeenCreatedOrIsGoneAgainIsLeftToTheRetry() {
        assertThat(nameConflict(conflict("services", "catalog"), service("uid")))
                .isEmpty();
        assertThat(nameConflict(conflict("services", "catalog"), null)).isEmpty();
    }

    @Test
    void whatIsNoConflictOrNamesNothingIsNotLookedAt() {
        assertThat(nameConflict(answer(403, "services", "catalog"), service("other")))
                .isEmpty();
        assertThat(nameConflict(new KubernetesClientException("connection reset"), service("other")))
                .isEmpty();
        assertThat(nameConflict(conflict(null, null), service("other"))).isEmpty();
        assertThat(nameConflict(conflict("pods", "catalog"), service("other"))).isEmpty();
    }

    private static Optional<BlockingError> nameConflict(Exception failure, Service found) {
        return BlockingErrors.nameConflict(
                List.of(failure), CATALOG, (kind, name) -> kind == Service.class ? (HasMetadata) found : null);
    }

    private static Exception conflict(String kind, String name) {
        return answer(409, kind, name);
    }

    private static Exception answer(int code, String kind, String name) {
        return new KubernetesClientException(
                "Failure executing: PATCH",
                code,
                new StatusBuilder()
                        .withCode(code)
                        .withNewDetails()
                        .withKind(kind)
                        .withName(name)
                        .endDetails()
                        .build());
    }

    private static Service service(String owner) {
        Service service = new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("catalog")
                .endMetadata()
                .build();
        if (owner != null) {
            service.addOwnerReference(new OwnerReferenceBuilder().withUid(owner).build());
        }
        return service;
    }

    private static RedisCluster catalog() {
        RedisCluster cluster = new RedisCluster();
        cluster.getMetadata().setNamespace("shop");
        cluster.getMetadata().setName("catalog");
        cluster.getMetadata().setUid("uid");
        return cluster;
    }

    private final Exception invalid =
            answer(422, "StatefulSet.apps \"cache\" is invalid: requests: must be less than or equal to memory limit");

    @Test
    void aRefusalIsToldInTheWordsOfTheApiServerOnce() {
        assertThat(BlockingErrors.refusal(List.of(invalid, answer(403, "exceeded quota: small"), invalid)))
                .contains(new BlockingError(
                        ConfigurationApplied.APPLY_REFUSED,
                        "the API server rejected part of the spec (the rest is applied): StatefulSet.apps"
                                + " \"cache\" is invalid: requests: must be less than or equal to memory limit;"
                                + " exceeded quota: small. Correct the spec or the rule that forbids it; the operator"
                                + " retries automatically"));
    }

    @ParameterizedTest
    @CsvSource({"400", "403", "404", "422"})
    void whatStaysSoUntilAPersonActsIsARefusal(int code) {
        assertThat(BlockingErrors.refusal(List.of(answer(code, "namespaces \"shop\" not found"))))
                .get()
                .extracting(BlockingError::message)
                .asString()
                .contains("namespaces \"shop\" not found");
    }

    @ParameterizedTest
    @CsvSource({"401", "409", "429", "500", "503", "0"})
    void whatMayPassByItselfIsLeftToTheRetry(int code) {
        assertThat(BlockingErrors.refusal(List.of(invalid, answer(code, "later"))))
                .isEmpty();
    }

    @Test
    void aMistakeOfTheOperatorIsNoRefusal() {
        assertThat(BlockingErrors.refusal(List.of(invalid, new IllegalStateException("x"))))
                .isEmpty();
        assertThat(BlockingErrors.refusal(List.of())).isEmpty();
    }

    private static KubernetesClientException answer(int code, String message) {
        return new KubernetesClientException(
                "Failure executing: PATCH",
                code,
                new StatusBuilder().withCode(code).withMessage(message).build());
    }
}
