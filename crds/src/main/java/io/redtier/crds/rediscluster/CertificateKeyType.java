package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Algorithm and size of the private key that cert-manager generates. */
public enum CertificateKeyType {
    @JsonProperty("ECDSA-256")
    ECDSA_256,
    @JsonProperty("ECDSA-384")
    ECDSA_384,
    @JsonProperty("RSA-2048")
    RSA_2048,
    @JsonProperty("RSA-3072")
    RSA_3072,
    @JsonProperty("RSA-4096")
    RSA_4096
}
