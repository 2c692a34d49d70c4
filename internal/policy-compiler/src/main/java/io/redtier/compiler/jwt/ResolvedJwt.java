package io.redtier.compiler.jwt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.UseConsent;
import io.redtier.crds.policy.JwtIssuer;
import io.redtier.crds.policy.JwtIssuer.JwksSecretRef;
import io.redtier.crds.policy.JwtSpec;
import io.redtier.crds.policy.RateLimitPolicy;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The field {@code spec.jwt} of a policy as the policy document has it, with the public keys in place of references to
 * Secrets. No message quotes the content of a Secret.
 *
 * @param json   null if the policy has no issuers
 * @param errors the Secrets that cannot be used, each with field and remedy
 */
public record ResolvedJwt(JsonNode json, List<String> errors) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> KEY_TYPES = Set.of("RSA", "EC", "OKP");

    /** Only these members are copied, so a private key never reaches the policy document. */
    private static final List<String> PUBLIC_MEMBERS =
            List.of("kty", "kid", "use", "alg", "n", "e", "crv", "x", "y", "x5t", "x5t#S256");

    /** @param secrets finds a Secret with the opt-in label by name, in the policy's namespace; null if there is none */
    public static ResolvedJwt of(RateLimitPolicy policy, Function<String, Secret> secrets) {
        List<JwtIssuer> issuers = issuers(policy);
        if (issuers.isEmpty()) {
            return new ResolvedJwt(null, List.of());
        }
        ObjectNode json = JSON.valueToTree(policy.getSpec().getJwt());
        List<String> errors = new ArrayList<>();
        for (int i = 0; i < issuers.size(); i++) {
            JwksSecretRef ref = issuers.get(i).getJwksSecretRef();
            if (ref != null) {
                try {
                    String keys = keys(
                            ref,
                            secrets.apply(ref.getName()),
                            policy.getMetadata().getNamespace());
                    ((ObjectNode) json.get("issuers").get(i)).put("jwks", keys).remove("jwksSecretRef");
                } catch (IllegalArgumentException e) {
                    errors.add("spec.jwt.issuers[" + i + "].jwksSecretRef: " + e.getMessage());
                }
            }
        }
        return new ResolvedJwt(json, errors);
    }

    /** Returns whether a policy takes keys from a Secret. */
    public static boolean references(RateLimitPolicy policy, Secret secret) {
        return policy.getMetadata().getNamespace().equals(secret.getMetadata().getNamespace())
                && issuers(policy).stream()
                        .map(JwtIssuer::getJwksSecretRef)
                        .anyMatch(ref ->
                                ref != null && secret.getMetadata().getName().equals(ref.getName()));
    }

    private static List<JwtIssuer> issuers(RateLimitPolicy policy) {
        JwtSpec jwt = policy.getSpec() == null ? null : policy.getSpec().getJwt();
        return jwt == null || jwt.getIssuers() == null ? List.of() : jwt.getIssuers();
    }

    private static String keys(JwksSecretRef ref, Secret secret, String namespace) {
        if (secret == null) {
            throw new IllegalArgumentException("Secret " + ref.getName() + " is missing or lacks the opt-in label; run "
                    + UseConsent.command("secret", ref.getName(), namespace));
        }
        String key = Objects.requireNonNullElse(ref.getKey(), JwksSecretRef.DEFAULT_KEY);
        String encoded = secret.getData() == null ? null : secret.getData().get(key);
        if (encoded == null) {
            throw new IllegalArgumentException(
                    "Secret " + ref.getName() + " has no entry " + key + "; add the entry, or set key");
        }
        ObjectNode set = publicKeys(encoded);
        if (set.get("keys").isEmpty()) {
            throw new IllegalArgumentException("entry " + key + " of Secret " + ref.getName()
                    + " has no RSA, EC or OKP key; use a JSON Web Key Set, {\"keys\": [...]}");
        }
        return set.toString();
    }

    private static ObjectNode publicKeys(String encoded) {
        ObjectNode set = JSON.createObjectNode();
        ArrayNode keys = set.putArray("keys");
        JsonNode given;
        try {
            given = JSON.readTree(Base64.getDecoder().decode(encoded)).path("keys");
        } catch (IOException | IllegalArgumentException e) {
            return set;
        }
        for (JsonNode key : given) {
            if (KEY_TYPES.contains(key.path("kty").asText())) {
                ObjectNode copy = keys.addObject();
                PUBLIC_MEMBERS.stream()
                        .filter(member -> key.path(member).isTextual())
                        .forEach(member -> copy.set(member, key.get(member)));
                addThumbprint(copy, "x5t", "SHA-1", key);
                addThumbprint(copy, "x5t#S256", "SHA-256", key);
            }
        }
        return set;
    }

    /** Tokens may name a key by the thumbprint of its certificate, which is too large to copy. */
    private static void addThumbprint(ObjectNode copy, String member, String algorithm, JsonNode key) {
        JsonNode certificate = key.path("x5c").path(0);
        if (copy.has(member) || !certificate.isTextual()) {
            return;
        }
        try {
            byte[] digest = MessageDigest.getInstance(algorithm)
                    .digest(Base64.getMimeDecoder().decode(certificate.textValue()));
            copy.put(member, Base64.getUrlEncoder().withoutPadding().encodeToString(digest));
        } catch (IllegalArgumentException e) {
            // The key remains usable without a thumbprint.
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not provide " + algorithm, e);
        }
    }
}
