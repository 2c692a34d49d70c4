package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Given.CATALOG;
import static io.redtier.compiler.rules.Given.cache;
import static io.redtier.compiler.rules.Given.cachePolicy;
import static io.redtier.compiler.rules.Given.limit;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyIndexTest {

    private final PolicyIndex book = new PolicyIndex();

    @Test
    void aChangeConcernsThePoliciesOfItsOldAndNewWorkloadsAndNoOthers() {
        Policy moved = on("shop/moved", "catalog", "moved:");
        Policy stays = on("shop/stays", "catalog", "stays:");
        Policy host = on("shop/host", "store", "host:");
        Policy stranger = on("shop/stranger", "elsewhere", "stranger:");
        List.of(moved, stays, host, stranger).forEach(book::put);

        assertThat(book.put(on("shop/moved", "store", "moved:")))
                .containsExactlyInAnyOrder(moved.id(), stays.id(), host.id());
        assertThat(book.ofWorkload(CATALOG)).containsExactly(stays);
        assertThat(book.remove(moved.id())).containsExactly(host.id());
        assertThat(book.remove(moved.id())).isEmpty();
    }

    @Test
    void aPrefixThatComesOrGoesConcernsThoseThatOverlapIt() {
        Policy waiting = on("other/waiting", "store", "catalog:products:");
        Policy unrelated = on("other/unrelated", "web", "unrelated:");
        book.put(waiting);
        book.put(unrelated);

        Policy winner = on("shop/winner", "catalog", "catalog:");
        assertThat(book.put(winner)).containsExactlyInAnyOrder(winner.id(), waiting.id());
        assertThat(book.put(on("shop/winner", "catalog", "x:"))).containsExactlyInAnyOrder(winner.id(), waiting.id());
    }

    @Test
    void whatIsKnownAlreadyConcernsNobody() {
        book.put(cache("shop/catalog", 1, "catalog:", "products"));

        assertThat(book.put(cache("shop/catalog", 1, "catalog:", "products"))).isEmpty();
    }

    @Test
    void findsPoliciesByTheirClusterAndNamespace() {
        Policy limits = limit("shop/limits", 1, "per-ip", 1);
        book.put(limits);

        assertThat(book.ofCluster(new ClusterId("shop", "shop"))).containsExactly(limits);
        assertThat(book.ofCluster(new ClusterId("shop", "other"))).isEmpty();
        assertThat(book.ofNamespace("shop")).containsExactly(limits);
    }

    @Test
    void findsThosePoliciesOnceThatClaimKeysOfOthers() {
        Policy asked = on("shop/asked", "catalog", "a:b:");
        Policy same = on("shop/same", "store", "a:b:");
        Policy longer = on("shop/longer", "store", "a:b:c:");
        Policy shorter = on("shop/shorter", "store", "a:");
        Policy beside = on("shop/beside", "store", "a:c:");
        Policy unusable = on("shop/unusable", "store", "");
        Policy elsewhere = cachePolicy("shop/elsewhere", 1, """
                clusterRef: {name: other}
                targetRefs: [{kind: Deployment, name: store}]
                keyPrefix: "a:b:"
                caches: {c: {ttl: 1h}}
                """);
        Policy limits = limit("shop/limits", 1, "per-ip", 1);
        List.of(asked, same, longer, shorter, beside, unusable, elsewhere, limits)
                .forEach(book::put);

        assertThat(book.overlapping(List.of(asked, longer, limits)))
                .containsExactlyInAnyOrder(asked, same, longer, shorter);
        book.remove(same.id());
        assertThat(book.overlapping(List.of(asked))).containsExactlyInAnyOrder(asked, longer, shorter);
    }

    private static Policy on(String id, String workload, String prefix) {
        return cachePolicy(id, 1, """
                clusterRef: {name: shop, namespace: shop}
                targetRefs: [{kind: Deployment, name: %s}]
                keyPrefix: "%s"
                caches: {c: {ttl: 1h}}
                """.formatted(workload, prefix));
    }
}
