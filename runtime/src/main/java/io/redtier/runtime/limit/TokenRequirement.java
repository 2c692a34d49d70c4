package io.redtier.runtime.limit;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.Response;
import io.redtier.runtime.identity.Identity;
import java.time.Duration;
import java.util.List;

/** Implements {@code onInvalidToken: Reject}. Pure functions. */
final class TokenRequirement {
    static final Response UNAUTHORIZED = new Response(401, Response.Headers.None);

    private TokenRequirement() {}

    /** Returns whether a limit rejects a request because of its token. */
    static boolean rejects(LimitEntry limit, Identity identity) {
        return limit.rejectsInvalidTokens()
                && (!identity.isVerified() || LimitKey.matches(limit.when(), identity) && lacksClaim(limit, identity));
    }

    private static boolean lacksClaim(LimitEntry limit, Identity identity) {
        for (KeyPart part : limit.key()) {
            if (part.from() == KeyPart.Source.Claim
                    && identity.values(part.name()).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the limit that takes the place of {@code limit} for such a request. It allows nothing, so shadow mode,
     * metrics and top keys treat the rejection like any other.
     */
    static LimitEntry rejection(LimitEntry limit, Response response) {
        LimitEntry.Rate nothing = new LimitEntry.Rate(0, Duration.ofSeconds(1), null);
        List<KeyPart> key = List.of(new KeyPart(KeyPart.Source.ClientIp, null));
        return LimitEntry.builder(limit.cluster(), limit.keyPrefix(), LimitEntry.Algorithm.FixedWindow, nothing, key)
                .policy(limit.policy())
                .mode(limit.mode())
                .when(new LimitEntry.When(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), false, List.of(), List.of(),
                        false))
                .response(response)
                .onRedisFailure(limit.onRedisFailure())
                .jwt(limit.jwt())
                .build();
    }
}
