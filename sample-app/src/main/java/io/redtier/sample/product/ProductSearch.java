package io.redtier.sample.product;

import com.fasterxml.jackson.core.type.TypeReference;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Finds products by words and tag. The cache {@code searches} keeps only which products were found: what they cost now comes
 * from the cache {@code products}, so a changed price shows immediately. A new name or tag invalidates the affected
 * searches by their {@link SearchTags}. Thread-safe; calls block.
 */
@ApplicationScoped
public class ProductSearch {
    private final ProductTable table;
    private final ProductCatalog catalog;
    private final Cache<List<Long>> found;

    ProductSearch(ProductTable table, ProductCatalog catalog, Redtier redtier) {
        this.table = table;
        this.catalog = catalog;
        this.found = redtier.cache("searches", new TypeReference<List<Long>>() {});
    }

    /** The products that fit, in the order of their ids; from the database without Redis. */
    public List<Product> find(ProductQuery query) {
        return catalog.getAll(found.taggedBy((key, ids) -> SearchTags.of(query, ids))
                .get(query.cacheKey(), key -> table.search(query))
                .value());
    }
}
