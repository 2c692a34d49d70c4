package io.redtier.operator.externalredis;

import java.util.Set;

/**
 * The restrictions of a managed Redis service. A profile is a stand-in that is built from documentation and public bug reports,
 * and has not been compared with the service.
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
        int mostArguments,
        ScriptRules scripts) {

    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final Set<String> AWS = Set.of("CONFIG", "ACL SETUSER", "ACL DELUSER", "SYNC", "PSYNC");
    private static final ScriptRules ANY_COMMAND = new ScriptRules(Set.of(), false);
    /** Documented for Redis Software and Redis Cloud, and assumed for Azure Managed Redis, which runs Redis Software. */
    private static final ScriptRules NO_INFO = new ScriptRules(Set.of("INFO"), false);

    static final ServiceProfile ELASTICACHE_SERVERLESS = serverless("ElastiCache Serverless", Set.of("MEMORY"));
    /** Two bug reports of February 2024 describe this service. AWS does not document the restriction. */
    static final ServiceProfile WITHOUT_TIME =
            serverless("ElastiCache Serverless without TIME", Set.of("MEMORY", "TIME"));

    static final ServiceProfile ELASTICACHE =
            new ServiceProfile("ElastiCache", false, false, AWS, Set.of(), UNLIMITED, ANY_COMMAND);
    static final ServiceProfile MEMORYDB =
            new ServiceProfile("MemoryDB", true, true, AWS, Set.of(), UNLIMITED, ANY_COMMAND);
    static final ServiceProfile AZURE_OSS = new ServiceProfile(
            "Azure, OSS policy",
            true,
            true,
            Set.of("CONFIG", "ACL", "ROLE", "CLUSTER SHARDS"),
            Set.of(),
            UNLIMITED,
            NO_INFO);
    static final ServiceProfile AZURE_ENTERPRISE = new ServiceProfile(
            "Azure, Enterprise policy",
            false,
            true,
            Set.of("CONFIG", "ACL", "ROLE", "CLUSTER"),
            Set.of(),
            UNLIMITED,
            NO_INFO);
    static final ServiceProfile REDIS_CLOUD = new ServiceProfile(
            "Redis Cloud, sharded",
            false,
            true,
            Set.of("ACL SETUSER", "ROLE", "WAIT", "CLUSTER"),
            Set.of(),
            UNLIMITED,
            NO_INFO);
    static final ServiceProfile REDIS_SOFTWARE = new ServiceProfile(
            "Redis Software", false, false, Set.of("ACL SETUSER", "ROLE", "CLUSTER"), Set.of(), UNLIMITED, NO_INFO);

    private static ServiceProfile serverless(String name, Set<String> refusedInScripts) {
        return new ServiceProfile(
                name,
                true,
                true,
                Set.of("MEMORY", "CONFIG", "ACL", "SYNC", "PSYNC"),
                Set.of("Server", "Replication", "Cluster"),
                3_999,
                new ScriptRules(refusedInScripts, true));
    }

    boolean hidesMemoryFromScripts() {
        return scripts.refused().contains("INFO") || !infoSections.isEmpty();
    }

    @Override
    public String toString() {
        return name;
    }
}
