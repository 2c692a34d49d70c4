package io.redtier.sample.product;

import io.quarkus.runtime.StartupEvent;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Redtier;
import io.redtier.sample.problem.Problem;
import io.redtier.sample.problem.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Products as the shop sees them: the database, with the cache {@code products} before it. Thread-safe; calls block. */
@ApplicationScoped
public class ProductCatalog {
    private static final Logger LOG = Logger.getLogger(ProductCatalog.class);

    private final ProductTable table;
    private final Cache<Product> cache;
    private final Cache<?> searches;

    ProductCatalog(ProductTable table, Redtier redtier) {
        this.table = table;
        this.cache = redtier.cache("products", Product.class);
        this.searches = redtier.cache("searches", Object.class);
    }

    /** The product, from the cache if it is there, else from the database; from the database, too, without Redis. */
    public Lookup<Product> get(long id) {
        return get(id, () -> {});
    }

    /** The same, and reports a query of its own. A call that shares the query of another call reports none. */
    Lookup<Product> get(long id, Runnable onQuery) {
        return cache.get(Long.toString(id), key -> {
            onQuery.run();
            return table.find(id).orElse(null);
        });
    }

    /** Those of these products that there are, in the order of the ids: one round trip, and one query for what is missing. */
    public List<Product> getAll(Collection<Long> ids) {
        return cache.getAll(ids.stream().map(Object::toString).toList(), this::load).values().stream()
                .flatMap(found -> found.asOptional().stream())
                .toList();
    }

    private Map<String, Product> load(Collection<String> keys) {
        return table.findAll(keys.stream().map(Long::valueOf).toList()).stream()
                .collect(Collectors.toMap(product -> Long.toString(product.id()), product -> product));
    }

    /** Loads what is viewed most before anybody asks for it; of all instances that start, one does. */
    void warmUp(@Observes StartupEvent start) {
        Future<?> unused = cache.warmUp(
                        limit -> table.mostViewed(limit).stream()
                                .map(Object::toString)
                                .toList(),
                        this::load)
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        LOG.infof("most viewed products: %s", done);
                    } else {
                        LOG.warnf("the most viewed products are not cached: %s", failure.getMessage());
                    }
                });
    }

    /**
     * A product that must be there.
     *
     * @throws ProblemException 404 if there is none
     */
    public Product require(long id) {
        return get(id).asOptional().orElseThrow(() -> new ProblemException(notFound(id)));
    }

    static Problem notFound(long id) {
        return Problem.of(
                "product-not-found",
                "Product not found",
                404,
                "there is no product " + id + "; GET /api/v1/products lists those that there are");
    }

    /** The product as the database has it. */
    public Optional<Product> stored(long id) {
        return table.find(id);
    }

    /** At most {@code limit} products whose ids are above {@code after}, in their order, from the database. */
    public List<Product> list(long after, int limit) {
        return table.list(after, limit);
    }

    /**
     * Changes the database, then invalidates the cache.
     *
     * @param expectedVersion the version to be replaced; null: whatever is there
     * @return the product as it is now; empty if there is none of this id and version
     */
    public Optional<Product> update(long id, String name, long priceCents, Long expectedVersion) {
        Optional<Product> before = table.find(id);
        Optional<Product> after = table.update(id, name, priceCents, expectedVersion);
        // If another change came in between, the previous name is unknown.
        boolean sameName = before.isPresent()
                && after.isPresent()
                && before.get().version() + 1 == after.get().version()
                && before.get().name().equals(name);
        return changed(id, after, sameName ? List.of() : List.of(SearchTags.NAMES));
    }

    /** Replaces the tags; the product as it is now, or empty if there is none. */
    public Optional<Product> tag(long id, List<String> tags) {
        return changed(id, table.tag(id, tags), SearchTags.ofRetagged(id, tags));
    }

    private Optional<Product> changed(long id, Optional<Product> updated, List<String> searchTags) {
        if (updated.isPresent() && !invalidate(id)) {
            LOG.warnf(
                    "product %d changed while Redis was unavailable; its old value may be served until its ttl ends",
                    id);
        }
        if (updated.isPresent() && !searchTags.isEmpty()) {
            invalidateSearches(searchTags);
        }
        return updated;
    }

    /** Without Redis, outdated searches are served until their TTL expires. */
    private void invalidateSearches(List<String> tags) {
        try {
            searches.invalidateTags(tags);
        } catch (RedisUnavailableException e) {
            LOG.warnf("could not invalidate cached searches: %s", e.getMessage());
        }
    }

    /** False, too, where the policy has calls fail: what the database has done is done. */
    private boolean invalidate(long id) {
        try {
            return cache.invalidate(Long.toString(id));
        } catch (RedisUnavailableException e) {
            return false;
        }
    }
}
