package io.redtier.httprules.routes;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.redtier.runtime.document.RouteEntry.Match;
import io.redtier.runtime.document.RouteEntry.MatchType;
import io.redtier.runtime.document.RouteEntry.ValueMatch;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** One match of a route, with its regular expressions compiled. Immutable. */
final class RouteRule {
    /** The precedence of matches that the Gateway API defines. */
    private static final Comparator<RouteRule> SPECIFICITY = Comparator.<RouteRule, Boolean>comparing(
                    rule -> rule.type == MatchType.Exact)
            .thenComparingInt(rule -> rule.path.length())
            .thenComparing(rule -> rule.method != null)
            .thenComparingInt(rule -> rule.headers.size())
            .thenComparingInt(rule -> rule.query.size());

    /** Whether a request matches, in ascending order of certainty. */
    enum Result {
        NO,
        /** Some gateways would match the request, and others would not. */
        MAYBE,
        YES;

        Result and(Result other) {
            return compareTo(other) <= 0 ? this : other;
        }
    }

    private record Condition(String name, boolean exact, Predicate<String> test) {
        static Condition of(ValueMatch match) {
            boolean exact = match.type() != MatchType.Regex;
            return new Condition(match.name(), exact, exact ? match.value()::equals : regex(match.value(), 0));
        }

        Result match(List<String> values) {
            if (values.size() > 1) {
                return Result.MAYBE;
            }
            if (values.isEmpty() || !test.test(values.get(0))) {
                return Result.NO;
            }
            return exact ? Result.YES : Result.MAYBE;
        }
    }

    private final MatchType type;
    private final String path;
    private final Predicate<String> pathRegex;
    private final String method;
    private final List<Condition> headers;
    private final List<Condition> query;

    RouteRule(Match match) {
        this.type = match.pathType();
        boolean trailingSlash = type == MatchType.Prefix && match.path().endsWith("/");
        this.path = trailingSlash ? match.path().substring(0, match.path().length() - 1) : match.path();
        // ingress-nginx matches regular expressions without regard to case.
        this.pathRegex = type == MatchType.Regex ? regex(match.path(), Pattern.CASE_INSENSITIVE) : null;
        this.method = match.method();
        this.headers = match.headers().stream().map(Condition::of).toList();
        this.query = match.query().stream().map(Condition::of).toList();
    }

    /** An expression in another syntax than RE2 matches everything, so that its route's limits still apply. */
    private static Predicate<String> regex(String expression, int flags) {
        try {
            Pattern pattern = Pattern.compile(expression, flags);
            return text -> pattern.matcher(text).find();
        } catch (PatternSyntaxException e) {
            return text -> true;
        }
    }

    boolean hasRegexPath() {
        return pathRegex != null;
    }

    int compareSpecificity(RouteRule other) {
        return SPECIFICITY.compare(this, other);
    }

    /** Matches a request, given one interpretation of its path. */
    Result match(RoutedRequest request, String requestPath, boolean ignoreCase) {
        Result byMethod = matchMethod(request.method());
        if (byMethod == Result.NO || !matchesPath(requestPath, ignoreCase)) {
            return Result.NO;
        }
        Result result = hasRegexPath() ? Result.MAYBE : byMethod;
        return headers.isEmpty() && query.isEmpty()
                ? result
                : result.and(matchAll(headers, request::header)).and(matchQuery(request));
    }

    /** Whichever route forwards a HEAD request, the app may run the handler that the route for GET protects. */
    private Result matchMethod(String requested) {
        if (method == null || method.equalsIgnoreCase(requested)) {
            return Result.YES;
        }
        return method.equalsIgnoreCase("GET") && requested.equalsIgnoreCase("HEAD") ? Result.MAYBE : Result.NO;
    }

    /** Envoy compares the query as it was sent, and other gateways decode it. Each treats a malformed query differently. */
    private Result matchQuery(RoutedRequest request) {
        if (query.isEmpty()) {
            return Result.YES;
        }
        if (!request.hasDecodableQuery()) {
            return Result.MAYBE;
        }
        Result decoded = matchAll(query, request::decodedParameter);
        return decoded == matchAll(query, request::rawParameter) ? decoded : Result.MAYBE;
    }

    private static Result matchAll(List<Condition> conditions, Function<String, List<String>> values) {
        Result result = Result.YES;
        for (Condition condition : conditions) {
            result = result.and(condition.match(values.apply(condition.name)));
        }
        return result;
    }

    private boolean matchesPath(String requestPath, boolean ignoreCase) {
        if (hasRegexPath()) {
            return pathRegex.test(requestPath);
        }
        return requestPath.regionMatches(ignoreCase, 0, path, 0, path.length())
                && (requestPath.length() == path.length()
                        || (type == MatchType.Prefix && requestPath.charAt(path.length()) == '/'));
    }
}
