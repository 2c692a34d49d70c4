package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.identity.Identity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Turns a request into the calls of the limits that apply to it. */
final class RequestMatcher {
    private RequestMatcher() {}

    /**
     * Returns one call for each limit that applies, or one for each of its subjects if the path is ambiguous.
     *
     * @param identities verifies the request's token for a limit; called only if the limit needs the token
     * @return null if {@code identities} returns null
     */
    static List<LimitCall> calls(
            Collection<PreparedLimit> candidates,
            RequestAttributes request,
            RequestPath path,
            Function<PreparedLimit, Identity> identities) {
        List<LimitCall> calls = new ArrayList<>();
        for (PreparedLimit limit : candidates) {
            Optional<String> template = LimitKey.template(limit.policy(), limit.paths(), request, path);
            if (template.isEmpty() || limit.excludes(request)) {
                continue;
            }
            Identity identity = limit.policy().jwt() == null ? Identity.ANONYMOUS : identities.apply(limit);
            if (identity == null) {
                return null;
            }
            if (TokenRequirement.rejects(limit.policy(), identity)) {
                calls.add(limit.rejectToken(LimitKey.anonymous(request), identity.result()));
            } else if (LimitKey.matches(limit.policy().when(), identity)) {
                if (path.isAmbiguous() && !limit.paths().isEmpty()) {
                    subjects(limit, request, path, identity)
                            .forEach(subject -> calls.add(limit.call(subject, request, identity)));
                } else {
                    String subject = LimitKey.subject(limit.policy(), request, template.get(), identity);
                    calls.add(limit.call(subject, request, identity));
                }
            }
        }
        return calls;
    }

    /**
     * With {@code PathTemplate} in the key, each reading may have another subject. All of them count the request, so that
     * a client cannot choose its counter, or the rate of another subject's override.
     */
    private static List<String> subjects(
            PreparedLimit limit, RequestAttributes request, RequestPath path, Identity identity) {
        return path.firstMatches(limit.paths()).stream()
                .mapToObj(limit.policy().when().paths()::get)
                .map(template -> LimitKey.subject(limit.policy(), request, template, identity))
                .distinct()
                .toList();
    }
}
