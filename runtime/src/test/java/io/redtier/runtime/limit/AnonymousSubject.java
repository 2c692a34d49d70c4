package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.identity.Identity;
import java.util.Optional;

/** Matches one limit without an index. */
final class AnonymousSubject {
    private AnonymousSubject() {}

    /** Returns the subject of a request without a token, or empty if the limit does not apply to the request. */
    static Optional<String> of(LimitEntry limit, RequestAttributes request) {
        return LimitKey.template(limit, LimitKey.paths(limit), request, RequestPath.of(request))
                .filter(template -> LimitKey.matches(limit.when(), Identity.ANONYMOUS))
                .map(template -> LimitKey.subject(limit, request, template, Identity.ANONYMOUS));
    }
}
