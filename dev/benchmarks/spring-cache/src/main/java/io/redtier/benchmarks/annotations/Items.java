package io.redtier.benchmarks.annotations;

import org.springframework.cache.annotation.Cacheable;

/** The methods that are called. */
class Items {
    @Cacheable(cacheNames = "products", sync = true)
    public Item find(String id) {
        return new Item(id, "lamp", 1999);
    }

    @Cacheable(cacheNames = "products", sync = true)
    public Order order(String id) {
        return new Order(id);
    }
}
