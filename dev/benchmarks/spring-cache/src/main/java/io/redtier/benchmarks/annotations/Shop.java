package io.redtier.benchmarks.annotations;

import static io.redtier.benchmarks.features.MethodRows.ran;

import io.redtier.benchmarks.features.Inputs.Catalog;
import io.redtier.benchmarks.features.Inputs.Product;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import java.util.List;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.Pageable;

/** The measured methods. Each gets its result as an argument, which is not part of the key. */
class Shop {
    @Cacheable(cacheNames = "values", key = "#id")
    public Catalog catalog(int id, Catalog result) {
        return ran(result);
    }

    @Cacheable(cacheNames = "tagged", key = "#id")
    @CacheTags("product:{#result.products.id}")
    public Catalog tagged(int id, Catalog result) {
        return ran(result);
    }

    @Cacheable(cacheNames = "pages", key = "#request")
    public Page<Product> page(Pageable request, List<Product> content) {
        return ran(new PageImpl<>(content, request, Integer.MAX_VALUE));
    }

    @Cacheable(cacheNames = "files", key = "#id")
    public byte[] file(int id, byte[] result) {
        return ran(result);
    }

    @Locked(value = "payment", key = "#id")
    public int locked(int id) {
        return ran(id);
    }

    @RateLimited(value = "calls", key = "#id")
    public int limited(int id) {
        return ran(id);
    }
}
