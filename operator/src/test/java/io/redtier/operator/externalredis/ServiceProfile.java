package io.redtier.operator.externalredis;

import java.util.Set;

/**
 * The restrictions of a managed Redis service, for a simulation. They come from documentation and public bug reports.
 *
 * @param clusterMode whether clients see a Redis Cluster, whose node is announced by IP address
 * @param singleSlot whether all keys of a script must be in one hash slot
 * @param disabled the commands and subcommands that the service rejects
 * @param infoSections the sections of INFO that it has; empty for all
 * @param mostArguments of one command
 */
record ServiceProfile(
        String name,
        boolean clusterMode,
        boolean singleSlot,
        Set<String> disabled,
        Set<String> infoSections,
        int mostArguments) {

    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final Set<String> AWS = Set.of("CONFIG", "ACL SETUSER", "ACL DELUSER", "SYNC", "PSYNC");

    static final ServiceProfile ELASTICACHE_SERVERLESS = new ServiceProfile(
            "ElastiCache Serverless",
            true,
            true,
            Set.of("MEMORY", "CONFIG", "ACL", "SYNC", "PSYNC"),
            Set.of("Server", "Replication", "Cluster"),
            3_999);
    static final ServiceProfile ELASTICACHE = new ServiceProfile("ElastiCache", false, false, AWS, Set.of(), UNLIMITED);
    static final ServiceProfile MEMORYDB = new ServiceProfile("MemoryDB", true, true, AWS, Set.of(), UNLIMITED);
    static final ServiceProfile AZURE_OSS = new ServiceProfile(
            "Azure, OSS policy", true, true, Set.of("CONFIG", "ACL", "ROLE", "CLUSTER SHARDS"), Set.of(), UNLIMITED);
    static final ServiceProfile AZURE_ENTERPRISE = new ServiceProfile(
            "Azure, Enterprise policy", false, true, Set.of("CONFIG", "ACL", "ROLE", "CLUSTER"), Set.of(), UNLIMITED);
    static final ServiceProfile REDIS_CLOUD = new ServiceProfile(
            "Redis Cloud, sharded", false, true, Set.of("ACL SETUSER", "ROLE", "WAIT", "CLUSTER"), Set.of(), UNLIMITED);
    static final ServiceProfile REDIS_SOFTWARE = new ServiceProfile(
            "Redis Software", false, false, Set.of("ACL SETUSER", "ROLE", "CLUSTER"), Set.of(), UNLIMITED);

    @Override
    public String toString() {
        return name;
    }
}
