package io.redtier.kubectl.gateway;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the snippet annotations of ingress-nginx, and separates a user's directives from those that the command printed. */
final class NginxSnippets {

    /** Matches only a location to which the user has added no directive. */
    private static final Pattern PRINTED_LOCATION =
            Pattern.compile("(?md)^location @redtier_(?:unavailable|rejected) \\{\\n"
                    + "(?: +(?:.*\\$redtier_.*|#.*|types \\{}|default_type \"\";|return \\d+;)\\n| *\\n)*+}$\\n*");

    private static final Pattern OWN_LOCATION = Pattern.compile("location\\s+(@redtier_(?:unavailable|rejected))\\b");
    private static final Pattern PRINTED_LINE = Pattern.compile(
            "(?md)^(?:auth_request_set \\$redtier_\\w+ [^;\\n]*;|error_page [\\d ]+= @redtier_\\w+;)$\\n?");
    private static final Pattern PRINTED_CHECK_LINE = Pattern.compile("(?md)^(?:# nginx repeats auth_request .*"
            + "|if \\(\\$redtier_checked\\) \\{ return 204; }"
            + "|proxy_set_header X-Forwarded-(?:Method|Host|Uri) \\S+;|proxy_(?:connect|read)_timeout \\w+;)$\\n?");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?md)^[ \\t]*#.*$");
    private static final Pattern COMMENT = Pattern.compile("(?d)#.*");

    /** Directives that the check would replace or bypass, or that would replace the check's rejections. */
    private static final Pattern CONFLICT = Pattern.compile(
            "(?<![\\w$-])(auth_request(?=[\\s\"'])|satisfy[\\s\"']+(?i:any)|error_page\\s[^;]*\\b403\\b)");

    private NginxSnippets() {}

    /** Returns a server or configuration snippet without the printed directives; empty, or ending with a line feed. */
    static String usersPart(String snippet) {
        String rest = PRINTED_LINE
                .matcher(PRINTED_LOCATION.matcher(snippet).replaceAll(""))
                .replaceAll("");
        return rest.isBlank() ? "" : rest + (rest.endsWith("\n") ? "" : "\n");
    }

    /** Does the same for the snippet of the check's own location. */
    static String usersPartOfCheck(String snippet) {
        return usersPart(PRINTED_CHECK_LINE.matcher(snippet).replaceAll(""));
    }

    /** Returns the first of the user's directives that cannot be combined with the check, or null. */
    static String conflict(String snippet) {
        // A # within a line can start a comment or be part of a value, so both readings count.
        return Stream.of(COMMENT_LINE, COMMENT)
                .map(comment -> comment.matcher(usersPart(snippet)).replaceAll(""))
                .flatMap(text -> CONFLICT.matcher(text).results())
                .map(found -> found.group(1))
                .findFirst()
                .orElse(null);
    }

    /** Returns the name of a printed location that the user has changed, or null. */
    static String editedLocation(String snippet) {
        return OWN_LOCATION
                .matcher(COMMENT_LINE.matcher(usersPart(snippet)).replaceAll(""))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(null);
    }
}
