package io.redtier.kubectl.gateway;

import java.util.regex.Pattern;

/** Reads the snippet annotations of ingress-nginx, and separates a user's directives from those that the command printed. */
final class NginxSnippets {

    private static final Pattern PRINTED_LOCATION =
            Pattern.compile("(?msd)^location @redtier_(?:unavailable|rejected) \\{$.*?^}$\\n*");
    private static final Pattern PRINTED_LINE = Pattern.compile(
            "(?md)^(?:auth_request_set \\$redtier_\\w+ [^;\\n]*;|error_page [\\d ]+= @redtier_\\w+;)$\\n?");
    private static final Pattern PRINTED_CHECK_LINE = Pattern.compile("(?md)^(?:# nginx repeats auth_request .*"
            + "|if \\(\\$redtier_checked\\) \\{ return 204; }"
            + "|proxy_set_header X-Forwarded-(?:Method|Host|Uri) \\S+;|proxy_(?:connect|read)_timeout \\w+;)$\\n?");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?md)^[ \\t]*#.*$");

    /** Directives that the check would replace or bypass, or that would replace the check's rejections. */
    private static final Pattern CONFLICT =
            Pattern.compile("(?<![\\w$-])(auth_request(?=[\\s\"'])|satisfy[\\s\"']+any|error_page\\s[^;]*\\b403\\b)");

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
        return CONFLICT.matcher(COMMENT_LINE.matcher(usersPart(snippet)).replaceAll(""))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(null);
    }
}
