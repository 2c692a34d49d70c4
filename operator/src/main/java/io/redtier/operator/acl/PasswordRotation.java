package io.redtier.operator.acl;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The last rotation of the passwords that the operator makes for a RedisCluster: the previous ones work for a while
 * beside the new ones. Immutable.
 *
 * @param at when it was; empty when there was none
 * @param asked what a person had written to ask for it; each other text asks for another one
 * @param previous hashes of the passwords that still work, by user
 * @param connectionsClosed whether the connections were closed after the previous passwords expired
 */
public record PasswordRotation(
        Optional<Instant> at, String asked, Map<String, String> previous, boolean connectionsClosed) {

    /** On a RedisCluster: any text that was not there before makes the operator replace all passwords. */
    public static final String ANNOTATION = "redtier.io/rotate-passwords";

    /** Key of {@link #text} in the Secret of the users. */
    public static final String KEY = "rotation";

    public static final Duration USUAL_OVERLAP = Duration.ofHours(1);

    private static final String CLOSED = "connections-closed";

    /** Creates a rotation whose connections are still open. */
    public PasswordRotation(Optional<Instant> at, String asked, Map<String, String> previous) {
        this(at, asked, previous, false);
    }

    /** Returns whether there was a rotation, and its previous passwords have expired. */
    public boolean isOverlapOver() {
        return at.isPresent() && previous.isEmpty();
    }

    public PasswordRotation withConnectionsClosed() {
        return new PasswordRotation(at, asked, Map.of(), true);
    }

    /** What a person has written on {@code cluster}, on one line. */
    public static String asked(HasMetadata cluster) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .map(text -> text.replaceAll("\\s+", " ").strip())
                .orElse("");
    }

    /**
     * Before there was any.
     *
     * @param asked what is written already, for what is there is new
     */
    public static PasswordRotation none(String asked) {
        return new PasswordRotation(Optional.empty(), asked, Map.of());
    }

    /**
     * Whether the passwords are to be replaced.
     *
     * @param now what a person has written; empty for nothing
     * @param every how often; empty for never
     * @param created when the RedisCluster was
     */
    public boolean isDue(String now, Optional<Duration> every, Instant created, Instant time) {
        return !now.isEmpty() && !now.equals(asked)
                || every.filter(interval -> !at.orElse(created).plus(interval).isAfter(time))
                        .isPresent();
    }

    /** The same without the previous passwords, when they have worked for long enough. */
    public PasswordRotation after(Duration overlap, Instant time) {
        return previous.isEmpty() || at.orElse(Instant.EPOCH).plus(overlap).isAfter(time)
                ? this
                : new PasswordRotation(at, asked, Map.of());
    }

    /** For {@link #parse}. */
    public String text() {
        StringBuilder text = new StringBuilder();
        text.append(at.map(Instant::toString).orElse("")).append('\n');
        text.append(asked).append('\n');
        previous.forEach(
                (user, hash) -> text.append(user).append(' ').append(hash).append('\n'));
        if (connectionsClosed) {
            text.append(CLOSED).append('\n');
        }
        return text.toString();
    }

    /** Reads {@link #text()}. */
    public static PasswordRotation parse(String text) {
        String[] lines = text.split("\n", -1);
        Map<String, String> previous = new TreeMap<>();
        for (int i = 2; i < lines.length; i++) {
            String[] words = lines[i].split(" ", -1);
            if (words.length == 2 && words[1].matches("[0-9a-f]{64}")) {
                previous.put(words[0], words[1]);
            }
        }
        return new PasswordRotation(
                lines[0].isEmpty() ? Optional.empty() : Optional.of(Instant.parse(lines[0])),
                lines.length > 1 ? lines[1] : "",
                previous,
                text.lines().skip(2).anyMatch(CLOSED::equals));
    }
}
