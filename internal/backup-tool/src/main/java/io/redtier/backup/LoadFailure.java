package io.redtier.backup;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains why a Redis server did not load an RDB file, with the remedy. Pure. */
final class LoadFailure {

    /** The operator reports a message with one of these prefixes under that reason. */
    static final String OTHER_MODE = "OtherMode: ";

    static final String TOO_LARGE = "TooLarge: ";

    private static final int KILLED = 137;
    private static final Pattern MODULE = Pattern.compile("no matching module(?: type)? '([^']*)'");
    private static final Pattern CAUSE = Pattern.compile("(?i)error|fatal|short read|wrong|can't|fail");

    private LoadFailure() {}

    /**
     * Returns the message.
     *
     * @param status the exit status of the server
     * @param log its warnings, separated by {@code |}
     */
    static String explain(String file, String readableBy, boolean sharded, long status, String log) {
        Matcher module = MODULE.matcher(log);
        if (log.contains("RDB format version") || log.contains("Wrong signature")) {
            return file + " has an RDB format that this server cannot read; set spec.version or spec.image to "
                    + readableBy + ", or to a later version of that server";
        }
        if (module.find()) {
            return file + " contains data of the module type " + module.group(1)
                    + "; set spec.image to an image with that module, or export the data without it";
        }
        if (log.contains("configured to handle more than")) {
            return sharded
                    ? otherDatabases(file)
                    : file
                            + " uses more databases than this server has; set spec.config.databases to the value of the source";
        }
        if (status == KILLED || log.contains("Out Of Memory")) {
            return outOfMemory(file);
        }
        List<String> lines = List.of(log.split("\\|", -1));
        String cause = lines.stream()
                .filter(line -> CAUSE.matcher(line).find())
                .findFirst()
                .orElse("exit status " + status);
        return file + " is truncated, corrupt or of an unknown type; copy or export it again. Redis reports: "
                + cause.strip();
    }

    /** Returns whether the server reached the end of the file too early. */
    static boolean isTruncated(String log) {
        return log.contains("Short read");
    }

    static String otherDatabases(String file) {
        return OTHER_MODE + file + " uses a database other than 0, which Cluster mode cannot restore;"
                + " delete this RedisCluster, and create it with mode: Sentinel";
    }

    static String outOfMemory(String file) {
        return TOO_LARGE + "the Redis server was killed while it loaded " + file
                + ", probably for lack of memory; raise spec.memory and spec.resources.limits.memory";
    }
}
