package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry.HeaderMatch;
import io.redtier.runtime.document.LimitEntry.When;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the limits that may match a request, however many there are: by the first segments of its path, and by the
 * value of a header. Immutable.
 */
final class LimitIndex {
    /** Up to this number, a scan is faster than a lookup. */
    private static final int FEW = 8;

    private final List<PreparedLimit> all;
    private final Node root = new Node();
    /** A limit without conditions, or null. */
    private final PreparedLimit whatever;

    /** @param limits in the order in which they are asked */
    LimitIndex(Collection<PreparedLimit> limits) {
        this.all = List.copyOf(limits);
        this.whatever = all.stream()
                .filter(limit -> limit.policy().when().equals(When.ALWAYS))
                .findFirst()
                .orElse(null);
        for (int i = 0; i < all.size(); i++) {
            List<PathPattern> paths = all.get(i).paths();
            if (paths.isEmpty()) {
                root.add(i, all.get(i));
            }
            for (PathPattern path : paths) {
                Node node = root;
                for (String name : path.names()) {
                    node = node.next.computeIfAbsent(name, key -> new Node());
                }
                node.add(i, all.get(i));
            }
        }
    }

    /** Whether a limit matches all requests but preflights, so that nothing needs to be compared. */
    boolean matchesWhatever(RequestAttributes request) {
        return whatever != null && request.selects(whatever.policy());
    }

    /** Candidates in order; each must still be matched. */
    Collection<PreparedLimit> candidates(RequestAttributes request, RequestPath path) {
        if (all.size() <= FEW || path.matchesAll()) {
            return all;
        }
        Map<Integer, PreparedLimit> found = new TreeMap<>();
        root.collect(request, found);
        collectAlong(path.segments(), request, found);
        for (int i = 0; i < path.others().size(); i++) {
            collectAlong(path.others().get(i), request, found);
        }
        return found.values();
    }

    private void collectAlong(List<String> segments, RequestAttributes request, Map<Integer, PreparedLimit> found) {
        Node node = root;
        for (String segment : segments) {
            node = node.next.get(segment);
            if (node == null) {
                break;
            }
            node.collect(request, found);
        }
    }

    /** The limits whose paths begin with some names and go on with something else. */
    private static final class Node {
        private final Map<String, Node> next = new HashMap<>();
        private final Map<Integer, PreparedLimit> whateverHeaders = new HashMap<>();
        private final Map<String, Map<String, Map<Integer, PreparedLimit>>> byHeader = new HashMap<>();

        void add(int number, PreparedLimit limit) {
            Optional<HeaderMatch> header = limit.policy().when().headers().stream()
                    .filter(match -> match.value() != null)
                    .findFirst();
            Map<Integer, PreparedLimit> place = header.isEmpty()
                    ? whateverHeaders
                    : byHeader.computeIfAbsent(header.get().name().toLowerCase(Locale.ROOT), name -> new HashMap<>())
                            .computeIfAbsent(header.get().value(), value -> new HashMap<>());
            place.put(number, limit);
        }

        void collect(RequestAttributes request, Map<Integer, PreparedLimit> found) {
            found.putAll(whateverHeaders);
            byHeader.forEach((name, values) -> {
                String value = request.header(name);
                if (value.equals(RequestAttributes.REPEATED)) {
                    values.values().forEach(found::putAll);
                } else {
                    found.putAll(values.getOrDefault(value, Map.of()));
                }
            });
        }
    }
}
