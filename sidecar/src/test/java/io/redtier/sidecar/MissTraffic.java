package io.redtier.sidecar;

import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The traffic of one seed of {@link CacheMissesIT}: rounds of concurrent calls for one key, on two instances. */
record MissTraffic(long seed, Redis redis, Family family, Policy policy, List<Round> rounds) {

    enum Redis {
        UP,
        SLOW,
        DOWN,
        FULL,
        EVICTING
    }

    enum Route {
        BLOCKING,
        ASYNC,
        CLAIM,
        BULK,
        BULK_WITH_OWN_KEY,
        LOCAL_API,
        METHOD,
        ASYNC_METHOD,
        PROTECTED_METHOD,
        METHOD_WITHOUT_SYNC,
        ANONYMOUS,
        USER
    }

    /** Routes that read each other's entries. */
    enum Family {
        VALUES,
        METHODS,
        RESPONSES;

        List<Route> routes() {
            return switch (this) {
                case VALUES ->
                    List.of(
                            Route.BLOCKING,
                            Route.ASYNC,
                            Route.CLAIM,
                            Route.BULK,
                            Route.BULK_WITH_OWN_KEY,
                            Route.LOCAL_API,
                            Route.LOCAL_API,
                            Route.LOCAL_API);
                case METHODS ->
                    List.of(Route.METHOD, Route.ASYNC_METHOD, Route.PROTECTED_METHOD, Route.METHOD_WITHOUT_SYNC);
                case RESPONSES -> List.of(Route.ANONYMOUS, Route.USER);
            };
        }

        /** Returns one route for each group of callers that wait together. */
        List<Route> groups(Random random) {
            return switch (this) {
                case VALUES -> List.of(routes().get(random.nextInt(4)), Route.LOCAL_API);
                case METHODS -> List.of(routes().get(random.nextInt(3)));
                case RESPONSES -> routes();
            };
        }
    }

    enum Policy {
        SHORT_WAIT,
        LONG_WAIT,
        /** For an origin with long polling, which answers only when all callers have reached it. */
        SHORT_LEASE,
        NONE,
        PROBABILISTIC;

        StampedeProtection protection() {
            Duration never = Duration.ofMinutes(10);
            return new StampedeProtection(
                    switch (this) {
                        case NONE -> StampedeProtection.Mode.None;
                        case PROBABILISTIC -> StampedeProtection.Mode.Probabilistic;
                        default -> StampedeProtection.Mode.Lock;
                    },
                    this == SHORT_LEASE ? Duration.ofMillis(60) : never,
                    this == SHORT_WAIT || this == SHORT_LEASE ? Duration.ofMillis(10) : never,
                    1);
        }

        String cache(Family family) {
            return (family == Family.RESPONSES ? "pages" : "rows") + ordinal();
        }
    }

    /** What the origin answers. */
    enum Kind {
        PUBLIC,
        SLOW,
        PRIVATE,
        /** Depends on the user, but has no {@code Cache-Control}. */
        UNMARKED,
        ABSENT,
        OVERSIZED,
        FAILING,
        FAILING_PRIVATELY,
        /** Depends on {@code Accept-Encoding}, but has no {@code Vary}. */
        COMPRESSED
    }

    /** @param identity the header that identifies a {@link Route#USER} */
    record Call(int id, int instance, Route route, String identity, boolean gzip) {
        boolean isHttp() {
            return route == Route.ANONYMOUS || route == Route.USER;
        }

        boolean waitsWith(Call other) {
            return instance == other.instance
                    && gzip == other.gzip
                    && (route == Route.LOCAL_API) == (other.route == Route.LOCAL_API)
                    && (route == Route.USER) == (other.route == Route.USER);
        }
    }

    /**
     * @param first start one after the other, so that the crowd finds running loads
     * @param kinds of the origin's successive versions; the last one repeats
     */
    record Round(List<Call> first, List<Call> crowd, List<Kind> kinds) {}

    static MissTraffic of(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        Family family = Family.values()[Math.floorMod(seed, 3)];
        Policy policy = Policy.values()[random.nextInt(random.nextInt(3) == 0 ? 2 : 5)];
        String identity = pick(random, List.of("Authorization", "Cookie", "X-User-Id", "X-Tenant"));
        List<Round> rounds = new ArrayList<>();
        int id = 0;
        for (int round = 0; round < 2; round++) {
            boolean compressed = family == Family.RESPONSES && round == 1 && random.nextInt(4) == 0;
            List<Call> first = new ArrayList<>();
            for (Route route : family.groups(random)) {
                first.add(new Call(id++, 0, route, identity, compressed));
                first.add(new Call(id++, 1, route, identity, compressed));
            }
            List<Call> crowd = new ArrayList<>();
            while (crowd.size() < 18) {
                // Most calls go to one instance, so that taking turns would exceed the bound.
                crowd.add(new Call(
                        id++,
                        random.nextInt(4) / 3,
                        pick(random, family.routes()),
                        identity,
                        compressed && random.nextBoolean()));
            }
            rounds.add(new Round(first, crowd, compressed ? List.of(Kind.COMPRESSED) : kinds(random)));
        }
        return new MissTraffic(seed, Redis.values()[Math.floorMod(seed / 3, 3)], family, policy, rounds);
    }

    private static List<Kind> kinds(Random random) {
        return Stream.generate(() -> Kind.values()[random.nextInt(Kind.COMPRESSED.ordinal())])
                .limit(1 + random.nextInt(3))
                .toList();
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    MissTraffic on(Redis other) {
        return new MissTraffic(seed, other, family, policy, rounds);
    }

    String cache() {
        return policy.cache(family);
    }

    @Override
    public String toString() {
        return "seed %s: %s, %s, Redis %s, %s"
                .formatted(
                        seed,
                        family,
                        policy,
                        redis,
                        rounds.stream().map(Round::kinds).toList());
    }
}
