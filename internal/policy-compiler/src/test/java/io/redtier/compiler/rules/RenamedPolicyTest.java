package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Expectations.assertRejected;
import static io.redtier.compiler.rules.Given.cache;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import org.junit.jupiter.api.Test;

/** The advice for a policy that conflicts with its copy under the previous name. */
class RenamedPolicyTest {

    @Test
    void aConflictOfPrefixesAdvisesToKeepThePrefix() {
        Resolution resolution = Given.catalog()
                .safeCluster()
                .with(cache("shop/old", 1, "catalog:", "products"))
                .with(cache("shop/new", 2, "catalog:", "products"))
                .resolve();

        assertRejected(resolution, "shop/new", Accepted.CONFLICTED, "keep the prefix and delete that policy");
    }

    @Test
    void aConflictOfEntryNamesAdvisesToDeleteTheOlderPolicy() {
        Resolution resolution = Given.catalog()
                .safeCluster()
                .with(cache("shop/old", 1, "old:", "products"))
                .with(cache("shop/new", 2, "new:", "products"))
                .resolve();

        assertRejected(resolution, "shop/new", Accepted.CONFLICTED, "delete the older policy if this one replaces it");
    }
}
