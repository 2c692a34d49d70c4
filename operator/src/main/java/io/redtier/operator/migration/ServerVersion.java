package io.redtier.operator.migration;

import io.redtier.runtime.protocol.InfoReply;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release line of Redis or Valkey, such as Redis 7.2. Patch releases change no format. Immutable. */
record ServerVersion(boolean valkey, int major, int minor) {

    private static final Pattern LINE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4}).*");

    /** Valkey was forked from this version. */
    private static final ServerVersion FORK = new ServerVersion(false, 7, 2);

    /** Returns version 0.0 if the server reports none. */
    static ServerVersion of(InfoReply info) {
        boolean valkey = info.isValkey();
        Matcher line = LINE.matcher(info.version());
        return line.matches()
                ? new ServerVersion(valkey, Integer.parseInt(line.group(1)), Integer.parseInt(line.group(2)))
                : new ServerVersion(valkey, 0, 0);
    }

    boolean isAtLeast(int otherMajor, int otherMinor) {
        return major > otherMajor || (major == otherMajor && minor >= otherMinor);
    }

    /**
     * Returns whether this server can load the snapshots of {@code source} and run its commands. An equal RDB version is
     * not enough: a replica skips commands that it does not know.
     */
    boolean canReplicate(ServerVersion source) {
        if (valkey == source.valkey) {
            return isAtLeast(source.major, source.minor);
        }
        if (valkey) {
            return FORK.isAtLeast(source.major, source.minor);
        }
        // Valkey 8.1 replicates SET with the option IFEQ, and later versions add commands and an RDB format.
        return !source.isAtLeast(8, 1) && isAtLeast(FORK.major, FORK.minor);
    }

    /** Returns the highest version in a {@code REDIS} RDB header that this server loads, or 0 if it is not known. */
    int maxRdbVersion() {
        if (valkey) {
            return 11;
        }
        if (isAtLeast(8, 3)) {
            return 0;
        }
        return isAtLeast(7, 4) ? 12 : isAtLeast(7, 2) ? 11 : 10;
    }

    /** Returns the highest version in a {@code VALKEY} RDB header that this server may load, or 0 if it loads none. */
    int maxValkeyRdbVersion() {
        if (!valkey || !isAtLeast(9, 0)) {
            return 0;
        }
        // The header has three digits. For a release that is not known here, the server decides.
        return isAtLeast(9, 2) ? 999 : 80;
    }

    @Override
    public String toString() {
        return (valkey ? "Valkey " : "Redis ") + major + "." + minor;
    }
}
