package io.redtier.quarkus.deployment;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheResult;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.document.PolicyDocument;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.unchecked.Unchecked;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** What an application has: annotated methods, and an observer of the policies. */
@Singleton
public class Shop {
    /** A value with what JSON alone does not tell apart. */
    public record Product(String id, LocalDate since, List<Part> parts) {}

    /** Within another value. */
    public record Part(long number) {}

    /** A parameter with a property. */
    public record Tenant(String name) {}

    /** Has nothing that JSON could show. */
    public static final class Odd {
        /** Reads itself. */
        public Odd getSelf() {
            return this;
        }
    }

    final AtomicInteger loads = new AtomicInteger();
    final List<PolicyDocument> documents = new CopyOnWriteArrayList<>();

    void changed(@Observes PolicyDocument document) {
        documents.add(document);
    }

    @CacheResult(cacheName = "products")
    public List<Product> products(String id) {
        loads.incrementAndGet();
        return List.of(new Product(id, LocalDate.of(2026, 1, 2), List.of(new Part(1))));
    }

    @CacheInvalidate(cacheName = "products")
    public void change(String id) {}

    @CacheInvalidateAll(cacheName = "products")
    public void changeAll() {}

    @CacheResult(cacheName = "prices")
    public Uni<Part> price(String product, int amount) {
        return Uni.createFrom().item(() -> new Part(loads.incrementAndGet()));
    }

    @CacheResult(cacheName = "tagged")
    @CacheTags("product:{#result.id}")
    public List<Product> search(String id) {
        return List.of(new Product(id, LocalDate.of(2026, 1, 2), List.of(new Part(loads.incrementAndGet()))));
    }

    @CacheResult(cacheName = "tagged")
    @CacheTags("product:{#tenant.name}")
    public Uni<Part> searchLater(Tenant tenant) {
        return Uni.createFrom().item(() -> new Part(loads.incrementAndGet()));
    }

    @InvalidateTags("product:{#id}")
    public void rename(String id) {}

    @InvalidateTags("product:{#result}")
    public Uni<String> renameLater(String id) {
        return Uni.createFrom().item(id);
    }

    @InvalidateTags("product:{#result}")
    public CompletionStage<String> renameWhen(CompletionStage<String> renamed) {
        return renamed;
    }

    @InvalidateTags("product:{#id}")
    public Object renameWith(String id, Callable<?> work) throws Exception {
        return work.call();
    }

    @CacheResult(cacheName = "odd")
    public Odd odd() {
        return new Odd();
    }

    @RateLimited(value = "exports", key = "#tenant.name")
    @CacheResult(cacheName = "prices")
    public Part export(Tenant tenant) {
        return new Part(1);
    }

    @RateLimited("nowhere")
    public String unlimited() {
        return "done";
    }

    @Locked(value = "orders", key = "#id")
    public String order(String id, Callable<String> work) throws Exception {
        return work.call();
    }

    /** Asks for the lock as another request would. */
    public String orderInAnotherThread(String id) {
        return Uni.createFrom()
                .item(Unchecked.supplier(() -> order(id, () -> "never")))
                .runSubscriptionOn(task -> new Thread(task).start())
                .await()
                .indefinitely();
    }

    @RateLimited("later")
    @Locked("later")
    public CompletionStage<String> later(Supplier<CompletionStage<String>> work) {
        return work.get();
    }
}
