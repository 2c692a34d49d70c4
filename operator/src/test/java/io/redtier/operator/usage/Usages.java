package io.redtier.operator.usage;

import io.redtier.operator.usage.Owner.Part;
import io.redtier.operator.usage.Owner.PolicyName;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Owners and estimates for tests. */
final class Usages {

    static final long MIB = 1 << 20;
    static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    static final PolicyName ADS = new PolicyName("CachePolicy", "ads", "web");
    static final PolicyName SHOP = new PolicyName("CachePolicy", "shop", "catalog");
    static final Owner BANNERS = new Owner(ADS, Part.Cache, "banners");
    static final Owner JOBS = new Owner(ADS, Part.Queue, "jobs");
    static final Owner PRODUCTS = new Owner(SHOP, Part.Cache, "products");
    static final Owner REPORTS = new Owner(SHOP, Part.Cache, "reports");

    static final KeyOwners OWNERS = KeyOwners.of(Map.of(
            "ads:banners:", BANNERS, "ads:queue:{jobs}", JOBS, "shop:products:", PRODUCTS, "shop:reports:", REPORTS));

    private Usages() {}

    /** Returns keys of 1 KiB with a TTL. */
    static Amount amount(long bytes) {
        return new Amount(bytes / 1024, bytes, bytes, 0, 0);
    }

    static ClusterUsage usage(int second, Map<Owner, Amount> owners) {
        return usage(second, owners, 0.5, true);
    }

    static ClusterUsage usage(int second, Map<Owner, Amount> owners, double full, boolean representative) {
        return new ClusterUsage(
                START.plusSeconds(second),
                owners,
                Map.of(ADS, List.of(new SizedKey("ads:banners:{1}", 1024))),
                new ClusterUsage.Memory(Math.round(full * 1000 * MIB), 1000 * MIB, full, false),
                ClusterUsage.Detail.SIZES,
                representative,
                List.of(),
                0);
    }
}
