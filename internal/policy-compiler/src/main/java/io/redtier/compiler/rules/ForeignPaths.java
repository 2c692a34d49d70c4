package io.redtier.compiler.rules;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Path patterns in the language of another product, such as a regular expression of nginx or {@code :id} of Express: no
 * request has such a path. What may stand in one is left alone. Pure.
 */
public final class ForeignPaths {
    private static final int MOST = 32;

    private static final Pattern ALTERNATIVES = Pattern.compile("\\((?:\\?:)?([^()]*\\|[^()]*)\\)");
    private static final Pattern ENCODED = Pattern.compile("(%[0-9A-Fa-f]{2})+");

    /** Replaces what matches; it is used in order. */
    private record Rule(Pattern foreign, String own) {
        Rule(String foreign, String own) {
            this(Pattern.compile(foreign), own);
        }

        String apply(String text) {
            return foreign.matcher(text).replaceAll(own);
        }
    }

    private static final List<Rule> OF_PATHS = List.of(
            // Regular expressions for "and all below".
            new Rule("\\(/\\|\\$\\)", "/"),
            // Their anchor; a name such as $metadata may begin with it.
            new Rule("(?<=[^/])\\$$", ""),
            new Rule("/?\\(/?\\.[*+]\\??\\)\\??$", "/.*"),
            // Of {id:[^/]+} the name would do.
            new Rule("\\{[^{}]*/[^{}]*\\}", "*"),
            // Queries and fragments are no part of a path. That of {id?} says that it may be left out.
            new Rule("(?<!\\()[?#](?![^{}/]*\\}).*", ""));

    private static final List<Rule> OF_SEGMENTS = List.of(
            new Rule("^:[A-Za-z_].*", "*"),
            new Rule("<[^<>]*>", "*"),
            new Rule("\\(\\.[*+]\\??\\)", "*"),
            new Rule("\\[[^\\]]*(?:0-9|a-z|A-Z)[^\\]]*\\](?:[+*]|\\{[\\d,]+\\})?|\\[[^\\]]+\\]\\+", "*"),
            new Rule("\\\\[dDwWsS](?:[+*]|\\{[\\d,]+\\})?", "*"),
            new Rule("\\\\(.)", "$1"));

    private ForeignPaths() {}

    /** What to write instead, one or several patterns; empty if there is nothing wrong with it. */
    public static Optional<String> instead(String pattern) {
        List<String> own = alternatives(pattern).stream()
                .limit(MOST)
                .map(ForeignPaths::translated)
                .distinct()
                .toList();
        return own.equals(List.of(pattern))
                ? Optional.empty()
                : Optional.of(own.stream().map(path -> '"' + path + '"').collect(Collectors.joining(", ")));
    }

    private static List<String> alternatives(String pattern) {
        String text = OF_PATHS.get(0).apply(pattern);
        Matcher group = ALTERNATIVES.matcher(text);
        if (!group.find()) {
            return List.of(text);
        }
        List<String> all = new ArrayList<>();
        for (String one : group.group(1).split("\\|", -1)) {
            if (all.size() < MOST) {
                all.addAll(alternatives(text.substring(0, group.start()) + one + text.substring(group.end())));
            }
        }
        return all;
    }

    private static String translated(String pattern) {
        String path = pattern;
        for (Rule rule : OF_PATHS) {
            path = rule.apply(path);
        }
        String[] segments = path.split("/", -1);
        List<String> own = new ArrayList<>();
        for (int i = 0; i < segments.length; i++) {
            String segment = segment(segments[i]);
            if (segment.equals("..")) {
                if (own.size() > 1) {
                    own.remove(own.size() - 1);
                }
            } else if (segment.matches("\\.[*+]") && !pattern.contains("**")) {
                // Who writes ** as well knows what it means here: names that begin with a dot.
                own.add(i == segments.length - 1 ? "**" : "*");
            } else if (!segment.equals(".")) {
                own.add(segment);
            }
        }
        String text = String.join("/", own);
        return text.isEmpty() ? "/" : text;
    }

    private static String segment(String text) {
        if (text.startsWith("{") && text.endsWith("}")) {
            return text;
        }
        String own = text;
        for (Rule rule : OF_SEGMENTS) {
            own = rule.apply(own);
        }
        own = decoded(own.replaceAll("\\{[^{}]*\\}", "*"));
        return own.equals(text) ? text : own.replaceAll("\\*+", "*");
    }

    /** As limits see it. */
    private static String decoded(String segment) {
        return ENCODED.matcher(segment)
                .replaceAll(encoded ->
                        Matcher.quoteReplacement(URLDecoder.decode(encoded.group(), StandardCharsets.UTF_8)));
    }
}
