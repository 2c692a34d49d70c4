package io.redtier.crds.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.SecretRef;
import lombok.Data;

/** Backups in a bucket. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class S3Destination {

    @JsonPropertyDescription("Name of the bucket. It has to be there.")
    @Required
    @Size(min = 3, max = 63)
    @ValidationRule(
            value = "self.matches('^[a-z0-9][a-z0-9.-]*[a-z0-9]$')",
            message = "write the name of the bucket alone, such as backups; folders go to prefix")
    private String bucket;

    @JsonPropertyDescription("Folder in the bucket, such as production/redis. Default: none.")
    @Size(max = 256)
    @ValidationRule(
            value = "!self.startsWith('/') && !self.endsWith('/')",
            message = "write the folder without / at its beginning and end, such as production/redis")
    private String prefix;

    @JsonPropertyDescription(
            "Address of a storage other than Amazon's, such as https://minio.storage.svc:9000. Default: Amazon's of the region.")
    @Size(max = 512)
    @ValidationRule(
            value = "self.matches('^https?://[^/[:space:]]+/?$')",
            message =
                    "write the address with its scheme and without the bucket, such as https://minio.storage.svc:9000")
    private String endpoint;

    @JsonPropertyDescription("Region of the bucket. Default: us-east-1.")
    @Size(min = 1, max = 64)
    @Default("us-east-1")
    private String region;

    @JsonPropertyDescription(
            "Whether the bucket is a part of the path and not of the host name. Default: true where endpoint is given.")
    private Boolean pathStyle;

    @JsonPropertyDescription(
            "Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: what the cloud gives to pods, such as an"
                    + " instance profile.")
    private SecretRef secretRef;

    @JsonPropertyDescription(
            "ServiceAccount of the backup and restore pods, for example one with a cloud role for this bucket. It"
                    + " needs the label redtier.io/use=allowed. Default: the ServiceAccount default.")
    @Size(min = 1, max = 253)
    @ValidationRule(
            value = "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')",
            message = "use the name of a ServiceAccount in this namespace, such as redis-backup")
    private String serviceAccountName;

    @JsonPropertyDescription(
            "Secret with the authority of the storage's certificate as ca.crt. Default: those that browsers trust.")
    private SecretRef caSecretRef;
}
