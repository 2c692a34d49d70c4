package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Given.cache;
import static io.redtier.compiler.rules.Given.cachePolicy;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.rules.WorkloadInputs.Presence;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who has which keys while workloads are published one after the other, or at once. */
class KeyPrefixOwnershipTest {

    private static final Workload STORE = new Workload("shop", "Deployment", "store");

    private final KeyPrefixOwnership held = new KeyPrefixOwnership();

    @ParameterizedTest
    @ValueSource(strings = {"theirs:", "theirs:too:", "th"})
    void anOldPolicyThatChangesItsPrefixDoesNotGetTheKeysOfAnother(String prefix) {
        decide(STORE, store("theirs:"));
        Resolution before = decide(Given.CATALOG, cache("shop/old", 1, "old:", "products"));
        held.published(Given.CATALOG, before.document());

        Resolution after = decide(Given.CATALOG, cache("shop/old", 1, prefix, "products"));

        assertThat(after.decisions()
                        .get(new PolicyId(PolicyKind.CACHE, "shop", "old"))
                        .acceptance()
                        .reason())
                .isEqualTo(Accepted.CONFLICTED);
        assertThat(after.document()).isEmpty();
    }

    @Test
    void keysAreFreeWhenTheDocumentWithThemIsNotInForceAnyMore() {
        Resolution store = decide(STORE, store("theirs:"));
        assertThat(held.published(STORE, store.document())).isEmpty();

        assertThat(held.published(STORE, Optional.empty()))
                .containsExactly(new KeyClaim("shop/store", new ClusterId("shop", "shop"), "theirs:"));
        assertThat(decide(Given.CATALOG, cache("shop/old", 1, "theirs:", "products"))
                        .document())
                .isPresent();
    }

    private static Policy store(String prefix) {
        return cachePolicy("shop/store", 2, """
                clusterRef: {name: shop}
                targetRefs: [{kind: Deployment, name: store}]
                keyPrefix: "%s"
                caches: {c: {ttl: 1h}}
                """.formatted(prefix));
    }

    /** The decision about a workload that hears of no other policy: whose turn comes first must not matter. */
    private Resolution decide(Workload workload, Policy policy) {
        return held.decide(new WorkloadInputs(
                workload,
                new Presence(true, Set.of()),
                List.of(policy),
                Given.catalog().safeCluster().clusters(),
                List.of(policy),
                Map.of(),
                null,
                NamespaceRoutes.NONE));
    }
}
