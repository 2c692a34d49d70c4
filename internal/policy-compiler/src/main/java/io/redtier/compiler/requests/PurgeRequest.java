package io.redtier.compiler.requests;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What the annotation {@link #ANNOTATION} of a CachePolicy asks for: {@code $(date +%s)} empties all caches,
 * {@code products/$(date +%s)} one of them, and {@code tag:a,b/$(date +%s)} the values with these tags. It is done once for each new value, as {@code kubectl rollout restart} does
 * it. Pure.
 *
 * @param value of the annotation; empty if there is none
 */
public record PurgeRequest(String value) implements Request {

    /** The annotation. */
    public static final String ANNOTATION = "redtier.io/empty";

    /** None. */
    public static final PurgeRequest NONE = new PurgeRequest("");

    /** A time in any common form, so that a misspelt name never empties everything. */
    private static final Pattern TIME = Pattern.compile("[0-9][0-9TZ:.+-]{0,39}");

    /** A cache's name contains no colon, so operator versions before 0.3.0 reject such a request. */
    private static final String TAG = "tag:";

    /** Returns a request to purge all caches. */
    public static PurgeRequest ofAll(Instant time) {
        return new PurgeRequest(time.truncatedTo(ChronoUnit.MILLIS).toString());
    }

    /** Returns a request to purge one cache. */
    public static PurgeRequest ofCache(String cache, Instant time) {
        return new PurgeRequest(cache + "/" + ofAll(time).value);
    }

    /** Returns a request to purge the values with any of these tags. */
    public static PurgeRequest ofTags(List<String> tags, Instant time) {
        return new PurgeRequest(TAG + String.join(",", tags) + "/" + ofAll(time).value);
    }

    @Override
    public String format() {
        return value;
    }

    /** {@return the tags that it is about, valid or not; none if it is about whole caches} */
    public List<String> tags() {
        int slash = value.lastIndexOf('/');
        return value.startsWith(TAG)
                        && slash >= 0
                        && TIME.matcher(value.substring(slash + 1)).matches()
                ? List.of(value.substring(TAG.length(), slash).split(",", -1))
                : List.of();
    }

    /**
     * {@return the caches that it is about; empty if it names none of them}
     *
     * @param caches those that the policy has
     */
    public Optional<Set<String>> of(Set<String> caches) {
        if (TIME.matcher(value).matches()) {
            return Optional.of(new TreeSet<>(caches));
        }
        String[] parts = value.split("/", 2);
        return parts.length == 2
                        && caches.contains(parts[0])
                        && TIME.matcher(parts[1]).matches()
                ? Optional.of(Set.of(parts[0]))
                : Optional.empty();
    }
}
