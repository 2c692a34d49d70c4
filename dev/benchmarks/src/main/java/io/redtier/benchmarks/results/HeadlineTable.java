package io.redtier.benchmarks.results;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;

/** The README's table. Each cell compares Redtier with the fastest of the peers that do the same job. */
final class HeadlineTable {
    /** Runs that differ by more than this factor are shown as a range. */
    private static final double SIMILAR = 1.1;

    private static final String NETWORK = "network";
    private static final List<Peer> NGINX = List.of(new Peer("nginx", "nginx with a local cache"));
    private static final List<Peer> LIMITERS = List.of(
            new Peer("GET+SET script through Lettuce", "a minimal script through Lettuce"),
            new Peer("Bucket4j", "Bucket4j"),
            new Peer("Redisson RRateLimiter", "Redisson"));
    private static final List<Peer> CLIENTS = List.of(
            new Peer("GET and the same decoding", "Jedis"),
            new Peer("the same through Lettuce", "Lettuce"),
            new Peer("the same through Valkey GLIDE", "Valkey GLIDE"));
    private static final List<Peer> PROXIES = List.of(
            new Peer("nginx with Lua and Redis", "nginx with Lua and Redis"),
            new Peer("Traefik with Redis", "Traefik with Redis"));

    private final Lookup results;

    private record Peer(String stored, String label) {
        String key(String name, int threads) {
            return name + " / " + stored + " / " + threads;
        }
    }

    HeadlineTable(Lookup results) {
        this.results = results;
    }

    String render() {
        return Summaries.header("Measurement", "Redis on loopback", "Redis with a round trip of 2 ms")
                + library("Rate-limit decisions, 64 threads", "limiter-peers", LIMITERS)
                + library("Cache hits, 64 threads", "cache-hit", CLIENTS)
                + sidecar("Requests through the sidecar, with a shared rate limit", "sidecar-shared-limit", PROXIES)
                + sidecar("Cached responses from Redis, with a shared rate limit", "sidecar-cached-nginx", NGINX)
                + Summaries.row(
                        "Responses from the sidecar's memory, without a rate limit",
                        cell("sidecar", "sidecar-near-cached-unlimited-nginx", NGINX, 32),
                        "Does not call Redis");
    }

    private String library(String label, String name, List<Peer> peers) {
        return Summaries.row(label, cell("library", name, peers, 64), cell(NETWORK, "network-" + name, peers, 64));
    }

    private String sidecar(String label, String name, List<Peer> peers) {
        return Summaries.row(label, cell("sidecar", name, peers, 32), cell(NETWORK, "network-" + name, peers, 256));
    }

    /** Prefers the network benchmark to {@code fallback}, so that both columns come from the same runs. */
    private String cell(String fallback, String name, List<Peer> peers, int threads) {
        String benchmark = results.has(NETWORK, peers.get(0).key(name, threads)) ? NETWORK : fallback;
        List<Peer> measured = peers.stream()
                .filter(peer -> results.has(benchmark, peer.key(name, threads)))
                .sorted(Comparator.comparingDouble(peer -> results.number(benchmark, peer.key(name, threads), "ratio")))
                .toList();
        if (measured.isEmpty()) {
            return "Not measured";
        }
        Peer closest = measured.get(0);
        List<Double> rates = measured.stream()
                .flatMap(peer -> results.spread(benchmark, peer.key(name, threads), "opsPerSecond").stream())
                .toList();
        List<Double> ratios = results.spread(benchmark, closest.key(name, threads), "ratio");
        return range(rates, rate -> Summaries.rounded(rate, 2)) + "/s; " + range(ratios, HeadlineTable::factor)
                + " times " + closest.label();
    }

    /** The first value is the median. */
    private static String range(List<Double> values, DoubleFunction<String> format) {
        double lowest = Collections.min(values);
        double highest = Collections.max(values);
        return highest > SIMILAR * lowest
                ? format.apply(lowest) + " to " + format.apply(highest)
                : format.apply(values.get(0));
    }

    /** Formats a ratio, with two decimals where they decide which side leads. */
    static String factor(double ratio) {
        return String.format(Locale.ROOT, ratio < 2 ? "%.2f" : "%.1f", ratio);
    }
}
