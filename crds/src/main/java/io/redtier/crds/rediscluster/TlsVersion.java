package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A version of the TLS protocol. */
public enum TlsVersion {
    @JsonProperty("TLSv1.2")
    TLS_1_2,
    @JsonProperty("TLSv1.3")
    TLS_1_3
}
