package io.redtier.redisgateway;

import io.redtier.redisgateway.Commands.Command;
import io.redtier.redisgateway.Commands.Kind;
import java.util.BitSet;

/**
 * Matches the values that a server sends with the client's commands. Messages answer no command, a subscription is confirmed for
 * each channel, and the replies of a transaction arrive inside the reply to EXEC. Confined to one connection.
 */
final class ReplyMatcher {
    private final Commands commands;
    private final BitSet queuedTopology = new BitSet();
    /** The number of commands in the open transaction, or -1. */
    private int queued = -1;

    private long confirmations;
    private long channels;
    private long patterns;
    private long shardChannels;
    /** In RESP 2, messages and confirmations look like ordinary arrays. */
    private boolean isResp2;

    ReplyMatcher(Commands commands) {
        this.commands = commands;
    }

    /** Whether {@link #completed} needs the first word of the next value, which begins with this type. */
    boolean needsFirstWord(byte type) {
        Kind kind = commands.oldest().kind();
        // A subscription command in a transaction leaves its further confirmations outside the result.
        return type == '>' || type == '*' && (kind == Kind.SUBSCRIPTION || kind == Kind.TOPOLOGY || isSubscribed());
    }

    /** Whether the next value is the result of a topology command. A connection that RESP 2 has subscribed permits none. */
    boolean isTopology(byte type) {
        return commands.oldest().kind() == Kind.TOPOLOGY && type != '>' && !isSubscribed();
    }

    /** Whether the next value is the result of a transaction that contains a topology command. */
    boolean containsTopology(byte type) {
        return commands.oldest().kind() == Kind.EXEC && type == '*' && !queuedTopology.isEmpty() && !isSubscribed();
    }

    /** Whether this item of the transaction's result belongs to a topology command. */
    boolean isTopologyItem(int index) {
        return queuedTopology.get(index);
    }

    /**
     * To be called after each value.
     *
     * @param firstWord  of an aggregate, such as {@code message}, if it was needed
     * @param lastNumber for a confirmation, the subscriptions that remain
     */
    void completed(byte type, String firstWord, long lastNumber) {
        if (confirmations > 0 && !commands.oldest().name().equalsIgnoreCase(firstWord)) {
            // Nothing comes between the confirmations of a command. The counts miss subscriptions inside transactions.
            confirmations = 0;
            commands.answered();
        }
        if (firstWord.endsWith("subscribe")) {
            confirmed(type, firstWord, lastNumber);
        } else if (type != '>' && !firstWord.endsWith("message")) {
            if (type == '-') {
                commands.refused();
            }
            replied(commands.oldest(), type == '+');
            commands.answered();
        }
    }

    private boolean isSubscribed() {
        return isResp2 && channels + patterns + shardChannels > 0;
    }

    private void confirmed(byte type, String word, long remaining) {
        isResp2 = type == '*';
        long left = count(word, remaining);
        Command command = commands.oldest();
        if (command.name().equalsIgnoreCase(word)) {
            confirmations++;
            // Without arguments, a command ends all subscriptions of its kind.
            if (command.channels() == 0 ? left <= 0 : confirmations >= command.channels()) {
                confirmations = 0;
                commands.answered();
            }
        }
    }

    /** Returns how many subscriptions of the confirmed kind remain. Redis reports channels and patterns as one sum. */
    private long count(String word, long remaining) {
        if (word.startsWith("p")) {
            patterns = remaining - channels;
            return patterns;
        }
        if (word.equals("ssubscribe") || word.equals("sunsubscribe")) {
            shardChannels = remaining;
            return shardChannels;
        }
        channels = remaining - patterns;
        return channels;
    }

    private void replied(Command command, boolean accepted) {
        if (command.kind() == Kind.EXEC || command.kind() == Kind.DISCARD && accepted) {
            queued = -1;
            queuedTopology.clear();
            if (command.name().equals("RESET")) {
                channels = 0;
                patterns = 0;
                shardChannels = 0;
            }
        } else if (accepted && command.kind() == Kind.MULTI) {
            queued = 0;
        } else if (accepted && queued >= 0) {
            queuedTopology.set(queued++, command.kind() == Kind.TOPOLOGY);
        }
    }
}
