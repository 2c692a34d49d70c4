package io.redtier.operator.rediscluster.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.PasswordRotation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps passwords valid for an overlap after their Secrets were lost. Pods and apps still use these passwords, and Redis still
 * has their hashes. Unlike a rotation, this leaves all other passwords unchanged. Not thread-safe.
 */
public final class ReplacedPasswords {

    /** The entry of the users' Secret during the overlap, in the format of a {@link PasswordRotation}. */
    public static final String KEY = "replaced";

    private static final PasswordRotation NONE = PasswordRotation.none("");

    /** The users with a newly generated password that has not been compared with Redis yet. */
    private final Set<String> generated = new TreeSet<>();

    private PasswordRotation overlap = NONE;

    void markGenerated(String user) {
        generated.add(user);
    }

    boolean isGenerated(String user) {
        return generated.contains(user);
    }

    /** Reads the overlap from the users' Secret, which may be null. A later rotation ends the overlap. */
    void read(Secret users, PasswordRotation rotation) {
        overlap = PasswordEntry.read(users, KEY)
                .map(PasswordRotation::parse)
                .filter(stored -> start(stored).isAfter(start(overlap)))
                .orElse(overlap);
        if (!start(overlap).isAfter(start(rotation))) {
            overlap = NONE;
        }
    }

    /**
     * Starts the overlap for the generated passwords that Redis does not know, and returns their users.
     *
     * @param acl the lines of ACL LIST of all Redis nodes that have answered
     * @param current the hashes of the current passwords, by user
     */
    Set<String> compare(List<String> acl, Map<String, String> current, Instant now) {
        if (generated.isEmpty() || acl.isEmpty()) {
            return Set.of();
        }
        generated.retainAll(current.keySet());
        Map<String, String> lost = new TreeMap<>();
        for (String user : generated) {
            acl.stream()
                    .filter(line -> line.startsWith("user " + user + " ") && !line.contains(current.get(user)))
                    .flatMap(line -> Stream.of(line.split(" ", -1)))
                    .filter(word -> word.startsWith("#"))
                    .findFirst()
                    .ifPresent(word -> lost.put(user, word.substring(1)));
        }
        generated.clear();
        if (!lost.isEmpty()) {
            Map<String, String> all = new TreeMap<>(overlap.previous());
            all.putAll(lost);
            overlap = new PasswordRotation(Optional.of(now), "", all);
        }
        return lost.keySet();
    }

    void expire(Duration after, Instant now) {
        overlap = overlap.after(after, now);
    }

    void clear() {
        generated.clear();
        overlap = NONE;
    }

    /** Returns whether no lost password can be in use. */
    boolean isSettled() {
        return generated.isEmpty() && hashes().isEmpty();
    }

    /** Returns the hashes of the lost passwords that are still valid, by user. */
    Map<String, String> hashes() {
        return overlap.previous();
    }

    Optional<String> text() {
        return hashes().isEmpty() ? Optional.empty() : Optional.of(overlap.text());
    }

    private static Instant start(PasswordRotation rotation) {
        return rotation.at().orElse(Instant.EPOCH);
    }
}
