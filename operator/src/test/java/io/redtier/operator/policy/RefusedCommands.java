package io.redtier.operator.policy;

import java.util.HashMap;
import java.util.Map;

/**
 * The commands that the user of a workload may not run, each with the reason. Some are of servers that only some
 * machines have.
 */
final class RefusedCommands {

    private static final Map<String, String> REASONS = new HashMap<>();

    static {
        refuse("lists, counts or empties the keys of everybody", """
                keys scan clusterscan randomkey dbsize flushall flushdb sflush swapdb cluster|countkeysinslot cluster|getkeysinslot
                sort sort_ro ts.mget ts.mrange ts.mrevrange ts.queryindex hotkeys|get hotkeys|reset hotkeys|start hotkeys|stop
                hotkeys|help trimslots""");
        refuse("took keys of others in a version in use", "msetex");
        refuse("writes data of any form, or sends it elsewhere", "restore restore-asking migrate");
        refuse("functions are everybody's", """
                fcall fcall_ro function|delete function|dump function|flush function|help function|kill function|list function|load
                function|restore function|stats""");
        refuse("is about scripts of others, or stops the server", """
                script|debug script|flush script|help script|kill script|show""");
        refuse("tells which channels others use", """
                pubsub|channels pubsub|help pubsub|numpat pubsub|numsub pubsub|shardchannels pubsub|shardnumsub""");
        refuse("is about connections of others, or tells their keys", """
                client|kill client|list client|no-evict client|pause client|tracking client|unblock client|unpause client|import-source
                monitor""");
        refuse("is about users", """
                acl|cat acl|deluser acl|dryrun acl|genpass acl|getuser acl|help acl|list acl|load acl|log acl|save acl|setuser acl|users
                acl|whoami""");
        refuse("changes the cluster, or tells of it what no client needs", """
                cluster|addslots cluster|addslotsrange cluster|bumpepoch cluster|cancelslotmigrations cluster|count-failure-reports
                cluster|delslots cluster|delslotsrange cluster|failover cluster|flushslot cluster|flushslots cluster|forget
                cluster|getslotmigrations cluster|help cluster|links cluster|meet cluster|migrateslots cluster|migration cluster|myshardid
                cluster|replicas cluster|replicate cluster|reset cluster|saveconfig cluster|set-config-epoch cluster|setslot
                cluster|slaves cluster|slot-stats cluster|syncslots""");
        refuse("changes the server, or tells of it", """
                bgrewriteaof bgsave config|get config|help config|resetstat config|rewrite config|set debug lastsave save shutdown
                latency|doctor latency|graph latency|help latency|histogram latency|history latency|latest latency|reset
                commandlog|get commandlog|help commandlog|len commandlog|reset slowlog|get slowlog|help slowlog|len slowlog|reset
                memory|doctor memory|help memory|malloc-stats memory|purge memory|stats
                module|help module|list module|load module|loadex module|unload object|help pfdebug pfselftest""");
        refuse("is for replicas", "failover psync replconf replicaof slaveof sync");
    }

    private RefusedCommands() {}

    private static void refuse(String reason, String commands) {
        for (String command : commands.strip().split("\\s+", -1)) {
            REASONS.put(command, reason);
        }
    }

    /** The reason; null if there is none. */
    static String reason(String command) {
        return REASONS.get(command);
    }
}
