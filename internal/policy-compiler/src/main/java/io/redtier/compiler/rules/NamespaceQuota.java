package io.redtier.compiler.rules;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which policies are read: in each namespace the oldest, as many as there is room for. The others wait until older ones
 * are deleted. A change costs no more in a namespace that has very many. Not thread-safe.
 */
public final class NamespaceQuota {

    private static final Comparator<Entry> BY_AGE =
            Comparator.comparing(Entry::created).thenComparing(Entry::id);

    private final int mostPolicies;
    private final long mostBytes;
    private final Map<PolicyId, Entry> entries = new HashMap<>();
    private final Map<String, Share> shares = new HashMap<>();

    private record Entry(PolicyId id, Instant created, long bytes) {}

    /**
     * For every namespace the same.
     *
     * @param mostPolicies how many it may have
     * @param mostBytes how large their specs may be together
     */
    public NamespaceQuota(int mostPolicies, long mostBytes) {
        this.mostPolicies = mostPolicies;
        this.mostBytes = mostBytes;
    }

    /** All of one namespace; each of {@code read} is older than each of {@code waiting}. */
    private final class Share {
        private final TreeSet<Entry> read = new TreeSet<>(BY_AGE);
        private final TreeSet<Entry> waiting = new TreeSet<>(BY_AGE);
        private long bytes;

        private void add(Entry entry) {
            if (waiting.isEmpty() || BY_AGE.compare(entry, waiting.first()) < 0) {
                read.add(entry);
                bytes += entry.bytes();
            } else {
                waiting.add(entry);
            }
        }

        private void remove(Entry entry) {
            if (read.remove(entry)) {
                bytes -= entry.bytes();
            } else {
                waiting.remove(entry);
            }
        }

        /** Returns those that were read before and wait now, or the reverse. */
        private Set<PolicyId> settle() {
            Set<PolicyId> moved = new HashSet<>();
            while (read.size() > mostPolicies || bytes > mostBytes) {
                Entry last = read.pollLast();
                bytes -= last.bytes();
                waiting.add(last);
                moved.add(last.id());
            }
            while (!waiting.isEmpty()
                    && read.size() < mostPolicies
                    && bytes + waiting.first().bytes() <= mostBytes) {
                Entry first = waiting.pollFirst();
                bytes += first.bytes();
                read.add(first);
                moved.add(first.id());
            }
            return moved;
        }
    }

    /**
     * Notes a policy, in place of what was known of it.
     *
     * @param bytes the size of its spec
     * @return the others that are to be looked at again
     */
    public Set<PolicyId> put(PolicyId id, Instant created, long bytes) {
        Entry entry = new Entry(id, created, bytes);
        Entry before = entries.put(id, entry);
        if (entry.equals(before)) {
            return Set.of();
        }
        Share share = shares.computeIfAbsent(id.namespace(), any -> new Share());
        if (before != null) {
            share.remove(before);
        }
        share.add(entry);
        return others(share.settle(), id);
    }

    /** Strikes out a policy, and returns the others that are to be looked at again. */
    public Set<PolicyId> remove(PolicyId id) {
        Entry before = entries.remove(id);
        if (before == null) {
            return Set.of();
        }
        Share share = shares.get(id.namespace());
        share.remove(before);
        Set<PolicyId> moved = others(share.settle(), id);
        if (share.read.isEmpty() && share.waiting.isEmpty()) {
            shares.remove(id.namespace());
        }
        return moved;
    }

    private static Set<PolicyId> others(Set<PolicyId> moved, PolicyId id) {
        moved.remove(id);
        return moved;
    }

    /**
     * Why a policy waits, and what to do; empty if it is read. The same for all that wait, so that their status can
     * rest.
     */
    public Optional<String> excess(PolicyId id) {
        Entry entry = entries.get(id);
        Share share = shares.get(id.namespace());
        if (entry == null || !share.waiting.contains(entry)) {
            return Optional.empty();
        }
        boolean tooMany = share.read.size() >= mostPolicies;
        return Optional.of("namespace " + id.namespace() + " has "
                + (tooMany
                        ? "more than " + mostPolicies + " policies"
                        : "policies that total more than " + mostBytes + " bytes")
                + ", so the newest are rejected; delete some, or raise the operator's "
                + (tooMany ? "REDTIER_POLICY_NAMESPACE_POLICIES" : "REDTIER_POLICY_NAMESPACE_BYTES"));
    }
}
