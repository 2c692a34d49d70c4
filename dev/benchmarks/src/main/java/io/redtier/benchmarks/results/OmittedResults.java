package io.redtier.benchmarks.results;

import java.util.List;
import java.util.Map;

/** The results that a benchmark prints, but that are not stored, so that each published figure has one source. */
final class OmittedResults {
    /** Regular expressions for {@linkplain Run#key keys}, by benchmark. */
    private static final Map<String, List<String>> KEYS = Map.of(
            // The network benchmark measures the same calls, on the recommended Redis and Java.
            "library",
            List.of(
                    "(cache-hit|limiter-peers) / .* / 64",
                    "cache-hit / (GET and the same decoding|the same through Lettuce) / (1|400)",
                    "lock-uncontended / Redisson RLock / 1"),
            "sidecar",
            List.of(
                    // The network benchmark measures the same requests.
                    "sidecar-shared-limit / (nginx with Lua and|Traefik with) Redis / 32",
                    "sidecar-near-cached-unlimited-nginx / nginx / 32",
                    // These rows check one change for regressions.
                    "sidecar-[a-z-]+-baseline / .*"),
            // These rows check one change for regressions, and the command does not name the baseline.
            "network",
            List.of(".* / baseline / \\d+"),
            // The idle benchmark measures the same, as the median of three processes.
            "size",
            List.of("200 RedisClusters: CPU while idle"));

    private OmittedResults() {}

    static boolean contains(String benchmark, String key) {
        return KEYS.getOrDefault(benchmark, List.of()).stream().anyMatch(key::matches);
    }
}
