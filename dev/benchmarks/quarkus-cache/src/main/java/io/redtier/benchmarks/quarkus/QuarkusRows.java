package io.redtier.benchmarks.quarkus;

import static io.redtier.benchmarks.features.MethodRows.addCached;
import static io.redtier.benchmarks.features.Rows.amount;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.redtier.benchmarks.features.Inputs;
import io.redtier.benchmarks.features.Inputs.Catalog;
import io.redtier.benchmarks.features.MethodRows;
import io.redtier.benchmarks.features.Rows;
import java.util.List;

/** The caller of Quarkus. */
@QuarkusMain
public class QuarkusRows implements QuarkusApplication {
    private final Shop shop;

    QuarkusRows(Shop shop) {
        this.shop = shop;
    }

    @Override
    public int run(String... arguments) throws Exception {
        Inputs inputs = Inputs.ofThisProcess();
        Rows rows = new Rows("Quarkus Redis cache");
        for (int size : List.of(1, 5_000)) {
            Catalog value = new Catalog(inputs.products(size));
            addCached(rows, amount(size, "record"), id -> shop.catalog(id, value), id -> shop.onRedisCache(id, value));
        }
        Catalog tagged = new Catalog(inputs.products(100));
        MethodRows.addTagged(
                rows, "100 tagged records", id -> shop.tagged(id, tagged), id -> shop.onRedisCache(id, tagged));
        MethodRows.addGuarded(rows, shop::locked, shop::limited);
        rows.serve();
        return 0;
    }
}
