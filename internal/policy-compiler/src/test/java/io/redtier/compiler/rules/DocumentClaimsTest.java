package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PrefixEntry;
import io.redtier.runtime.document.Workload;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DocumentClaimsTest {

    private static final PolicyDocument EMPTY =
            PolicyDocument.of(new Workload("shop", "Deployment", "carts"), Map.of(), Map.of(), Map.of(), Map.of());
    private static final PrefixEntry CARTS = new PrefixEntry("shop/shop", "carts:");

    @Test
    void losingOnePrefixKeepsTheOtherPrefixOnlyPolicies() {
        PolicyDocument both =
                EMPTY.withPrefixes(Map.of("shop/carts", CARTS, "shop/lost", new PrefixEntry("shop/shop", "lost:")));

        assertThat(DocumentClaims.retain(both, claim -> claim.prefix().equals("carts:"))
                        .prefixes())
                .containsOnlyKeys("shop/carts");
    }

    @Test
    void aPrefixOnlyPolicyMustBeInTheNamespaceOfItsWorkload() {
        assertThat(DocumentClaims.areWellFormed(EMPTY.withPrefixes(Map.of("shop/carts", CARTS))))
                .isTrue();
        assertThat(DocumentClaims.areWellFormed(EMPTY.withPrefixes(Map.of("other/carts", CARTS))))
                .isFalse();
    }
}
