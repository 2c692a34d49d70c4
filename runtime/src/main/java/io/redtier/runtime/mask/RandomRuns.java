package io.redtier.runtime.mask;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds tokens by their shape. A text consists of chunks of letters and digits. A chunk is ordinary if it is a number,
 * consists mostly of words, or is as short and simple as {@code 256gb}. Neighboring other chunks form a token if they are
 * long enough together, because Base64 has separators at random places. Pure; takes linear time.
 */
final class RandomRuns {

    private static final int MIN_TOKEN = 16;
    private static final int MAX_WORD = 24;

    /** Fewer random characters suffice if ordinary chunks between them make the token long. */
    private static final int MIN_SPLIT_TOKEN = 13;

    private static final int MIN_SPLIT_SPAN = 20;

    /** A longer ordinary chunk ends a token. */
    private static final int MAX_BRIDGE = 5;

    /** Group 1 is a chunk. A percent-escape is a separator, also if it was escaped again. */
    private static final Pattern PIECE = Pattern.compile("%(?:25)?\\p{XDigit}{2}|[-_+/.~]|(\\p{Alnum}++)");

    private static final Pattern SIMPLE =
            Pattern.compile("[0-9]{1,24}|(?=.{1,15}$)(?:(?:[A-Z]?[a-z]++|[A-Z]++)[0-9]*+|[0-9]++(?:[a-z]++|[A-Z]++))");
    private static final Pattern HEX = Pattern.compile("\\p{XDigit}++");
    private static final Pattern WORD = Pattern.compile("[A-Z][a-z]++|^[a-z]{3,}+|(?<![a-z0-9])[A-Z]{4,}+[0-9]*+$");
    private static final Pattern NUMBER_AT_END = Pattern.compile("(?<=[a-z]{3})[0-9]{1,24}$");
    private static final Pattern UNPRONOUNCEABLE = Pattern.compile("(?i)[^aeiouy0-9]{5}|^[^aeiouy]++$");

    private RandomRuns() {}

    /** Returns the text with each token shortened to its start. */
    static String masked(String text) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        int start = 0;
        int end = 0;
        int random = 0;
        int previous = 0;
        Matcher piece = PIECE.matcher(text);
        for (boolean more = true; more; ) {
            more = piece.find();
            String chunk = more ? piece.group(1) : null;
            boolean ordinary = chunk == null || isOrdinary(chunk);
            if (!more || piece.start() != previous || (ordinary && chunk != null && chunk.length() > MAX_BRIDGE)) {
                if (random >= MIN_TOKEN || (random >= MIN_SPLIT_TOKEN && end - start >= MIN_SPLIT_SPAN)) {
                    result.append(text, copied, start).append(Mask.withStart(text.substring(start, end)));
                    copied = end;
                }
                random = 0;
            }
            if (!ordinary) {
                start = random == 0 ? piece.start() : start;
                end = piece.end();
                random += chunk.length();
            }
            previous = more ? piece.end() : previous;
        }
        return result.append(text, copied, text.length()).toString();
    }

    private static boolean isOrdinary(String chunk) {
        if (SIMPLE.matcher(chunk).matches()) {
            return true;
        }
        if (HEX.matcher(chunk).matches()) {
            return false;
        }
        Matcher number = NUMBER_AT_END.matcher(chunk);
        String name = number.find() ? chunk.substring(0, number.start()) : chunk;
        int inWords = 0;
        int words = 0;
        int gaps = 0;
        int end = 0;
        for (Matcher word = WORD.matcher(name); word.find(); ) {
            if (word.group().length() <= MAX_WORD
                    && !UNPRONOUNCEABLE.matcher(word.group()).find()) {
                inWords += word.group().length();
                words++;
                gaps += word.start() == end ? 0 : 1;
                end = word.end();
            }
        }
        gaps += end == name.length() ? 0 : 1;
        // Random letters form short words with gaps between them. A name has at most one, as in AmazonS3Exception.
        return gaps == 0
                ? inWords >= 3 * words
                : gaps == 1 && inWords >= Math.max(9, 4 * words) && 3 * inWords >= 2 * name.length();
    }
}
