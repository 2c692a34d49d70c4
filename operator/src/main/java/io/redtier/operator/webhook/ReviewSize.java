package io.redtier.operator.webhook;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;

/** Rejects a review whose processing would need far more memory or CPU than its length suggests. Pure. */
final class ReviewSize {

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    /** Each value becomes several Java objects. */
    private static final int MAX_VALUES = 30_000;

    /** The cost of a patch grows with the square of a list's length. */
    private static final int MAX_ITEMS = 2_000;

    /** Each invalid item of an annotation causes a warning. */
    private static final int MAX_ANNOTATION = 32 << 10;

    private static final Set<String> QUANTITIES = Set.of("requests", "limits", "overhead");
    private static final Pattern HUGE_NUMBER = Pattern.compile(".{65}|[eE][+-]?\\p{Nd}{3}");

    private ReviewSize() {}

    /** A review that exceeds a limit. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException(String excess) {
            super("Redtier cannot inject a pod that has " + excess + "; reduce it, or add the sidecar manually");
        }
    }

    /** Throws an {@link ExceededException} if the review exceeds a limit. */
    static void check(String review) throws IOException {
        try (JsonParser parser = JSON.createParser(review)) {
            int values = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                JsonStreamContext place = parser.getParsingContext();
                if ((token.isStructStart() || token.isScalarValue()) && ++values > MAX_VALUES) {
                    throw new ExceededException("more than " + MAX_VALUES + " JSON values");
                }
                if (place.inArray() && place.getEntryCount() > MAX_ITEMS) {
                    throw new ExceededException("more than " + MAX_ITEMS + " items in " + parentName(place));
                }
                if (token.isScalarValue() && place.inObject()) {
                    checkField(parentName(place), place.getCurrentName(), parser);
                }
            }
        }
    }

    private static void checkField(String parent, String name, JsonParser value) throws IOException {
        if (name.startsWith("redtier.io/") && value.getTextLength() > MAX_ANNOTATION) {
            throw new ExceededException("more than " + MAX_ANNOTATION + " characters in " + name);
        }
        if (QUANTITIES.contains(parent) && HUGE_NUMBER.matcher(value.getText()).find()) {
            throw new ExceededException("a quantity with too many digits in " + parent);
        }
    }

    private static String parentName(JsonStreamContext place) {
        return String.valueOf(place.getParent().getCurrentName());
    }
}
