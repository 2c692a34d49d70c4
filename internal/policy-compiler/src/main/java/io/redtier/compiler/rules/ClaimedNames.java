package io.redtier.compiler.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The names of caches, locks, queues and limits that policies of one workload have, by the oldest that has each. */
final class ClaimedNames {

    /**
     * A name that is taken.
     *
     * @param age   place of its owner among the policies, the oldest first
     * @param field where a policy has the name
     */
    record Claim(int age, String field, PolicyId owner) {}

    private final Map<String, Claim> byField = new HashMap<>();
    private int policies;

    /** Adds a policy that is younger than all before. */
    void add(PolicyId owner, PolicyPart part) {
        int age = policies++;
        fields(part).forEach(field -> byField.putIfAbsent(field, new Claim(age, field, owner)));
    }

    /** Returns the names in {@code part} that are taken, those of the oldest owner first. */
    List<Claim> takenIn(PolicyPart part) {
        return fields(part)
                .map(byField::get)
                .filter(claim -> claim != null)
                .sorted(Comparator.comparingInt(Claim::age).thenComparing(Claim::field))
                .toList();
    }

    private static Stream<String> fields(PolicyPart part) {
        return Stream.of(
                        fields("spec.caches.", part.caches().keySet()),
                        fields("spec.locks.", part.locks().keySet()),
                        fields("spec.queues.", part.queues().keySet()),
                        fields("spec.limits.", part.limits().keySet()))
                .flatMap(all -> all);
    }

    private static Stream<String> fields(String path, Set<String> names) {
        return names.stream().map(name -> path + name);
    }
}
