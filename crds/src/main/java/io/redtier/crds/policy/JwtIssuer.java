package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Names;
import java.util.List;
import lombok.Data;

/** An issuer of JSON Web Tokens, and the source of its public keys. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.jwksUrl) != has(self.jwksSecretRef)",
        message = "set exactly one source of public keys: jwksUrl or jwksSecretRef")
@ValidationRule(
        value = "!has(self.caBundle) || has(self.jwksUrl) && self.jwksUrl.startsWith('https://')",
        message = "caBundle applies only to a jwksUrl that starts with https://; remove caBundle",
        fieldPath = ".caBundle")
@Data
public class JwtIssuer {

    @JsonPropertyDescription("The exact value of the claim iss, for example https://login.example.com.")
    @Required
    @Size(min = 1, max = 512)
    private String issuer;

    @JsonPropertyDescription(
            "The values that identify your API. The claim aud must contain one of them. If a token has "
                    + "no aud, its claim client_id must be one of them.")
    @Required
    @Size(min = 1, max = 16)
    private List<@Size(min = 1, max = 512) String> audiences;

    @JsonPropertyDescription("URL of the issuer's JSON Web Key Set (JWKS), which every instance downloads. Must use "
            + "https, or http with the host localhost or <service>.<namespace>.svc.")
    @Size(min = 1, max = 2048)
    @ValidationRule(
            value = "self.startsWith('https://') || self.startsWith('http://')",
            message = "jwksUrl must be a URL, for example https://login.example.com/.well-known/jwks.json")
    private String jwksUrl;

    @JsonPropertyDescription(
            "PEM certificates of the CAs that are trusted for jwksUrl. Default: the CAs of the instance's JVM.")
    @Size(min = 1, max = 16384)
    private String caBundle;

    @JsonPropertyDescription("A Secret with the issuer's JSON Web Key Set (JWKS). The operator copies the public keys "
            + "into the policy document, and follows changes of the Secret.")
    private JwksSecretRef jwksSecretRef;

    /** An entry of a Secret in the namespace of the policy. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Data
    public static class JwksSecretRef {
        /** The default of {@code key}. */
        public static final String DEFAULT_KEY = "jwks.json";

        @JsonPropertyDescription("Name of the Secret. The Secret must have the label redtier.io/use=allowed.")
        @Required
        @Size(min = 1, max = 253)
        @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
        private String name;

        @JsonPropertyDescription("Key in the Secret. Default: jwks.json.")
        @Size(min = 1, max = 253)
        @Default(DEFAULT_KEY)
        private String key;
    }
}
