package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** How the nodes of a RedisCluster are spoken to. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class TlsStatus {

    @JsonPropertyDescription(
            "Whether clients must currently use TLS. While TLS is being enabled or disabled, connections of the other"
                    + " type are rejected.")
    private Boolean enabled;

    @JsonPropertyDescription("Earliest expiry time of the certificates, such as 2027-03-21T10:00:00Z.")
    private String notAfter;
}
