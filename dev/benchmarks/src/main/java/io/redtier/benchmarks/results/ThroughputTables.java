package io.redtier.benchmarks.results;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The comparisons of the README and of the manual. All come from the network benchmark, so that each figure has one source. */
final class ThroughputTables {
    /** The manual adds the range if runs differ by more than this factor. */
    private static final double SIMILAR = 1.1;

    private static final String NETWORK = "network";
    private static final Peer NGINX = new Peer("nginx", "nginx with a local cache", true);
    private static final Comparison HITS = new Comparison(
            "Reads of a cached value from Redis, in a Java app",
            "cache-hit",
            64,
            64,
            List.of(
                    new Peer("the same through Lettuce", "Lettuce", true),
                    new Peer("GET and the same decoding", "Jedis", true),
                    new Peer("the same through Valkey GLIDE", "Valkey GLIDE", false)));
    private static final Comparison DECISIONS = new Comparison(
            "Checks of a rate limit, in a Java app",
            "limiter-peers",
            64,
            64,
            List.of(
                    new Peer("Bucket4j", "Bucket4j", true),
                    new Peer("Redisson RRateLimiter", "Redisson", true),
                    new Peer("GET+SET script through Lettuce", "a minimal script through Lettuce", false)));
    private static final Comparison LIMITED = new Comparison(
            "HTTP requests that the sidecar checks against a limit, and forwards",
            "sidecar-shared-limit",
            32,
            256,
            List.of(
                    new Peer("nginx with Lua and Redis", "nginx with Lua and Redis", true),
                    new Peer("Traefik with Redis", "Traefik with Redis", true)));
    private static final Comparison CACHED = new Comparison(
            "HTTP requests that the sidecar checks against a limit, and answers from Redis",
            "sidecar-cached-nginx",
            32,
            256,
            List.of(NGINX));

    private final Lookup results;

    private record Peer(String stored, String label, boolean inReadme) {}

    private record Comparison(String label, String name, int loopbackThreads, int linkThreads, List<Peer> peers) {
        String onLoopback(Peer peer) {
            return name + " / " + peer.stored + " / " + loopbackThreads;
        }

        String acrossLink(Peer peer) {
            return "network-" + name + " / " + peer.stored + " / " + linkThreads;
        }
    }

    ThroughputTables(Lookup results) {
        this.results = results;
    }

    /** Returns the README's rows, which have the medians across the link. */
    String headlineRows() {
        return headlineRow(DECISIONS) + headlineRow(LIMITED) + headlineRow(HITS) + headlineRow(CACHED);
    }

    private String headlineRow(Comparison comparison) {
        String ratios = comparison.peers.stream()
                .filter(Peer::inReadme)
                .map(peer ->
                        factor(results.number(NETWORK, comparison.acrossLink(peer), "ratio")) + " times " + peer.label)
                .collect(Collectors.joining(", "));
        return Summaries.row(comparison.label, rate(comparison.acrossLink(comparison.peers.get(0))), ratios);
    }

    String library() {
        return table(HITS, DECISIONS);
    }

    String sidecar() {
        String near = "sidecar-near-cached-unlimited-nginx / nginx / 32";
        return table(LIMITED, CACHED)
                + Summaries.row(
                        "**Responses from the `nearCache`, without a rate limit**", rate(near), "Does not call Redis")
                + Summaries.row("Compared with " + NGINX.label, ratio(near), "");
    }

    private String table(Comparison... comparisons) {
        StringBuilder table = new StringBuilder(
                Summaries.header("Measurement", "Redis on loopback", "Redis with a round trip of 2 ms"));
        for (Comparison one : comparisons) {
            Peer first = one.peers.get(0);
            table.append(
                    Summaries.row("**" + one.label + "**", rate(one.onLoopback(first)), rate(one.acrossLink(first))));
            for (Peer peer : one.peers) {
                table.append(Summaries.row(
                        "Compared with " + peer.label, ratio(one.onLoopback(peer)), ratio(one.acrossLink(peer))));
            }
        }
        return table.toString();
    }

    private String rate(String key) {
        return Summaries.rounded(results.number(NETWORK, key, "opsPerSecond"), 2) + "/s";
    }

    /** Returns the median of a ratio, with its range if the runs differ. */
    String ratio(String key) {
        List<Double> ratios = results.spread(NETWORK, key, "ratio");
        double lowest = Collections.min(ratios);
        double highest = Collections.max(ratios);
        String range = highest > SIMILAR * lowest ? " (" + factor(lowest) + " to " + factor(highest) + ")" : "";
        return factor(ratios.get(0)) + " times" + range;
    }

    /** Formats a ratio, with two decimals where they decide which side leads. */
    static String factor(double ratio) {
        return String.format(Locale.ROOT, ratio < 2 ? "%.2f" : "%.1f", ratio);
    }
}
