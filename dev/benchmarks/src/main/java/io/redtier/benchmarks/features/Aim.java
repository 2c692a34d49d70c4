package io.redtier.benchmarks.features;

import java.util.List;
import java.util.Optional;

/**
 * The goal of a row.
 *
 * @param cost the ratio that has the goal
 * @param warmUpSeconds longer than for other rows, so that the JIT compilers have finished
 */
record Aim(String row, String cost, double goal, int warmUpSeconds) {
    static final String CPU = "CPU time";
    static final String REDIS_CPU = "Redis's CPU time";

    static final List<Aim> ALL = List.of(
            new Aim("library: getAll, misses, 100 keys / Jedis", CPU, 4, 3),
            new Aim("library: getAll, misses, 10,000 keys / Jedis", CPU, 4, 2),
            new Aim("library: invalidateAll, 10,000 keys / Jedis", REDIS_CPU, 4, 1),
            new Aim("library: addAll, 10,000 jobs / Jedis", REDIS_CPU, 4, 1),
            new Aim("library: getAll, Hash hits, 1,000 keys / Jedis with MGET", CPU, 2, 3),
            new Aim("library: Hash hit, 900 fields / Jedis", CPU, 2, 2),
            new Aim("spring: miss, Page of 1,000 records / Spring Data Redis", CPU, 3, 5),
            new Aim("spring: hit, byte[] of 500 kB / Spring Data Redis", CPU, 1.5, 4),
            new Aim("proxy: forwarded, 1,000 chunks of 100 B / nginx", CPU, 3, 4),
            new Aim("proxy: hit, 900 kB / nginx", CPU, 3, 4),
            new Aim("node: getAll, hits, 100 keys / ioredis", CPU, 4, 4),
            new Aim("node: hit, 1 record / ioredis", CPU, 3, 8),
            new Aim("plugin: check, 1 file / --help", CPU, 2.5, 0));

    static Optional<Aim> of(String row) {
        return ALL.stream().filter(aim -> aim.row.equals(row)).findFirst();
    }
}
