package io.redtier.operator.acl;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The key prefixes of a workload's user on one Redis. Immutable.
 *
 * @param permitted the prefixes in the user's ACL rules
 * @param deadlines for a permitted prefix that is no longer needed, when its grace period expires. For any other prefix, when
 *     it was revoked; that entry stays until all Redis nodes have confirmed the revocation
 */
public record PrefixGrants(Set<String> permitted, Map<String, Instant> deadlines) {

    public static final PrefixGrants NONE = new PrefixGrants(Set.of(), Map.of());

    /** The annotations of an object hold 256 KiB. */
    private static final int MAX_TEXT_LENGTH = 240 * 1024;

    private static final int LINE_OVERHEAD = " 2026-01-01T00:00:00.000Z\n".length();

    public PrefixGrants {
        permitted = Set.copyOf(permitted);
        deadlines = Map.copyOf(deadlines);
    }

    /** Reads {@link #text}, which is null before version 1.3.0. An unreadable deadline has expired. */
    static PrefixGrants parse(Collection<String> permitted, String text) {
        Map<String, Instant> deadlines = new HashMap<>();
        Stream.ofNullable(text)
                .flatMap(String::lines)
                .filter(line -> !line.isBlank())
                .forEach(line -> {
                    String[] words = line.strip().split(" ", 2);
                    deadlines.put(words[0], time(words[words.length - 1]));
                });
        return new PrefixGrants(Set.copyOf(permitted), deadlines);
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }

    String text() {
        return deadlines.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    /** Permits the needed prefixes. Each other prefix gets a grace period, unless it has a deadline already. */
    public PrefixGrants needing(Set<String> needed, Instant now, Duration grace) {
        Map<String, Instant> next = new HashMap<>(deadlines);
        permitted.forEach(prefix -> next.putIfAbsent(prefix, now.plus(grace).truncatedTo(ChronoUnit.MILLIS)));
        next.keySet().removeAll(needed);
        Set<String> all = new HashSet<>(permitted);
        all.addAll(needed);
        PrefixGrants grants = new PrefixGrants(all, next);
        return grants.revoking(prefix -> grants.isExpired(prefix, now), now);
    }

    public boolean isExpired(String prefix, Instant now) {
        return !now.isBefore(deadlines.getOrDefault(prefix, Instant.MAX));
    }

    /** Revokes the selected prefixes. */
    public PrefixGrants revoking(Predicate<String> selected, Instant now) {
        Set<String> rest = new HashSet<>(permitted);
        Map<String, Instant> next = new HashMap<>(deadlines);
        permitted.stream().filter(selected).forEach(prefix -> {
            rest.remove(prefix);
            next.compute(prefix, (same, before) -> isClaimable(prefix) ? now.truncatedTo(ChronoUnit.MILLIS) : null);
        });
        return new PrefixGrants(rest, next);
    }

    /** Returns whether a prefix can change owner. The prefix of rate limits contains their namespace. */
    public static boolean isClaimable(String prefix) {
        return !prefix.startsWith("rl:");
    }

    /** Returns the revocations up to a time that the Redis nodes have yet to confirm. */
    public Map<String, Instant> revokedUntil(Instant time) {
        Map<String, Instant> revoked = new HashMap<>(deadlines);
        revoked.entrySet()
                .removeIf(entry ->
                        permitted.contains(entry.getKey()) || entry.getValue().isAfter(time));
        return revoked;
    }

    /** Forgets confirmed revocations, except for prefixes that have been granted again since. */
    public PrefixGrants confirming(Map<String, Instant> revoked) {
        Map<String, Instant> next = new HashMap<>(deadlines);
        revoked.forEach(next::remove);
        return new PrefixGrants(permitted, next);
    }

    /** Returns the prefixes that some Redis node may permit. */
    public Set<String> accessible() {
        Set<String> all = new HashSet<>(permitted);
        all.addAll(deadlines.keySet());
        return all;
    }

    /** Returns whether the revocation of all prefixes could be stored. */
    public boolean fits() {
        return accessible().stream()
                        .mapToLong(prefix -> (long) prefix.length() + LINE_OVERHEAD)
                        .sum()
                <= MAX_TEXT_LENGTH;
    }
}
