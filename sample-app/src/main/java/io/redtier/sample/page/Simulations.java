package io.redtier.sample.page;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.sample.page.TroubleSettings.Trouble;
import io.redtier.sample.page.Visitors.Visit;
import io.vertx.core.net.SocketAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Causes a trouble, and sends visitors until the shop has recovered from it. Thread-safe; its calls block. */
@ApplicationScoped
public class Simulations {
    private static final int CROWD = 1000;
    private static final int BURST = 200;
    private static final int PRODUCTS = 1000;
    /** Has no divisor in common with the size of the crowd, so its multiples shuffle the crowd. */
    private static final int STRIDE = 617;
    /** Less than what makes Sentinel promote another node. */
    private static final Duration PAUSE = Duration.ofSeconds(3);
    /** No round begins after this time, so that the last one ends within the shop's time limit for an answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final TroubleSettings settings;
    private final Visitors visitors;
    private final Cache<Object> products;

    Simulations(TroubleSettings settings, Visitors visitors, Redtier redtier) {
        this.settings = settings;
        this.visitors = visitors;
        this.products = redtier.cache("products", Object.class);
    }

    /** Returns the rounds of requests. The first one meets the trouble. */
    List<Round> run(Trouble trouble, SocketAddress shop) throws InterruptedException {
        return switch (trouble) {
            case VISITORS -> crowdUntilCached(shop, Duration.ZERO);
            case EXPIRE -> {
                products.invalidateAll();
                yield crowdUntilCached(shop, Duration.ZERO);
            }
            case STAMPEDE -> {
                products.invalidate("1");
                yield List.of(visitors.send(shop, CROWD, i -> new Visit(1, newUser())));
            }
            case BURST -> {
                Visit eager = new Visit(1, newUser());
                yield List.of(
                        visitors.send(shop, BURST, i -> eager), visitors.send(shop, 1, i -> new Visit(1, newUser())));
            }
            case PAUSE -> {
                RedisPause.pause(settings.redis().orElseThrow(), PAUSE);
                yield crowdUntilCached(shop, PAUSE);
            }
        };
    }

    /** The answers tell when all instances have recovered, which the health of this instance does not. */
    private List<Round> crowdUntilCached(SocketAddress shop, Duration trouble) throws InterruptedException {
        Instant begun = Instant.now();
        List<Round> rounds = new ArrayList<>(List.of(crowd(shop)));
        Thread.sleep(Duration.between(Instant.now(), begun.plus(trouble)));
        while (!rounds.getLast().cached() && Instant.now().isBefore(begun.plus(PATIENCE))) {
            rounds.add(crowd(shop));
        }
        return rounds;
    }

    private Round crowd(SocketAddress shop) {
        return visitors.send(shop, CROWD, i -> new Visit(favourite(i), newUser()));
    }

    /** Every crowd wants the same products, and half of it wants the first 31, as in a shop with bestsellers. */
    private static long favourite(int visitor) {
        return (long) Math.pow(PRODUCTS, (double) (visitor * STRIDE % CROWD) / CROWD);
    }

    private static String newUser() {
        return UUID.randomUUID().toString();
    }
}
