package io.redtier.kubectl.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PrefixEntry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyOwnerTest {

    private final PolicyDocument document = PublishedDocument.read();

    @Test
    void aValueWithoutAnOriginIsMarked() {
        var sessions =
                document.caches().get("products").toBuilder().onlyCopy(true).build();
        PolicyDocument withSessions = PolicyDocument.of(
                document.workload(), document.clusters(), Map.of("sessions", sessions), Map.of(), Map.of());

        assertThat(KeyOwner.of("catalog:sessions:{ann}", List.of(withSessions)))
                .extracting(KeyOwner::what)
                .containsExactly("value of cache sessions (only copy)");
    }

    @Test
    void keysOfPoliciesHaveAnOwnerAndASubject() {
        assertThat(owner("catalog:products:{42}"))
                .isEqualTo(new KeyOwner(
                        "value of cache products", "42", "shop/catalog", "shop/shop", "Deployment shop/catalog"));
        assertThat(owner("catalog:products:{a}b}:lease").subject()).isEqualTo("a}b");
        assertThat(what("catalog:products:{42}:lease")).isEqualTo("loader lease of cache products");
        assertThat(what(KeySchema.lockKey("catalog:", "payment", "o-1"))).isEqualTo("lock payment");
        assertThat(what("catalog:queue:{mail}:job:7")).isEqualTo("queue mail");
        assertThat(what("catalog:behind:{views/3}:changes")).isEqualTo("pending write-behind changes of cache views");
        assertThat(what("catalog:products:generation")).isEqualTo("purge marker of cache products");
        assertThat(owner("rl:shop:catalog-limits:per-user:{ann}:T60000-1f"))
                .extracting(KeyOwner::what, KeyOwner::subject, KeyOwner::policy)
                .containsExactly("counter of limit per-user", "ann", "shop/catalog-limits");
    }

    @Test
    void keysOfTheWorkloadHaveNoPolicy() {
        assertThat(owner("redtier:instances:{shop/deployment/catalog}").policy())
                .isNull();
    }

    @Test
    void anotherKeyHasAtMostAPrefix() {
        assertThat(what("catalog:old:{1}")).isEqualTo("key prefix catalog:, but no cache, lock or queue");
        assertThat(KeyOwner.of("orders:{1}", List.of(document))).isEmpty();
    }

    @Test
    void aPrefixOnlyPolicyOwnsItsKeys() {
        PolicyDocument carts = document.withPrefixes(Map.of("shop/carts", new PrefixEntry("shop/shop", "carts:")));

        assertThat(KeyOwner.of("carts:ann", List.of(carts)))
                .map(KeyOwner::policy)
                .containsExactly("shop/carts");
    }

    private String what(String key) {
        return owner(key).what();
    }

    private KeyOwner owner(String key) {
        List<KeyOwner> owners = KeyOwner.of(key, List.of(document));
        assertThat(owners).as(key).hasSize(1);
        return owners.get(0);
    }
}
