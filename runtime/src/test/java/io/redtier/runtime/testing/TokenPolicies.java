package io.redtier.runtime.testing;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds policy documents with limits that use tokens, from JSON in which ' stands for ". */
public final class TokenPolicies {
    private TokenPolicies() {}

    /** Returns the field {@code jwt} of a limit for a key server. */
    public static String jwt(KeyServer server, String onInvalidToken) {
        return "'jwt': {'onInvalidToken': '%s', 'issuers': [%s]}"
                .formatted(onInvalidToken, issuer(KeyServer.ISSUER, "'jwksUrl': '" + server.url() + "'"));
    }

    public static String issuer(String name, String fields) {
        return "{'issuer': '%s', 'audiences': ['other-api', '%s'], %s}".formatted(name, KeyServer.AUDIENCE, fields);
    }

    /** Returns the field {@code jwks} of an issuer. */
    public static String jwks(SigningKey... keys) {
        return "'jwks': '" + KeyServer.keySet(keys).replace("\"", "\\'") + "'";
    }

    /** @param limits further fields by name; each limit allows two requests per hour */
    public static PolicyDocument document(String redis, Map<String, String> limits) {
        String entries = limits.entrySet().stream()
                .map(limit -> """
                        '%1$s': {'cluster': 'shop/shop', 'policy': 'shop/api', 'keyPrefix': 'rl:%1$s:',
                                 'algorithm': 'FixedWindow', 'rate': {'limit': 2, 'window': '1h'}, %2$s}
                        """.formatted(limit.getKey(), limit.getValue()))
                .collect(Collectors.joining(","));
        return PolicyDocuments.read(
                """
                {'schemaVersion': 1, 'generation': 1,
                 'workload': {'namespace': 'shop', 'kind': 'Deployment', 'name': 'api'},
                 'clusters': {'shop/shop': {'mode': 'Standalone', 'endpoints': ['%s']}},
                 'limits': {%s}}
                """.formatted(redis, entries).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
