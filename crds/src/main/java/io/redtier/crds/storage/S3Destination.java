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

    @JsonPropertyDescription("Name of the bucket. The bucket must exist.")
    @Required
    @Size(min = 3, max = 63)
    @ValidationRule(
            value = "self.matches('^[a-z0-9][a-z0-9.-]*[a-z0-9]$')",
            message = "use only the bucket name, such as backups; put directories in prefix")
    private String bucket;

    @JsonPropertyDescription("Directory in the bucket, such as production/redis. Default: none.")
    @Size(max = 256)
    @ValidationRule(
            value = "!self.startsWith('/') && !self.endsWith('/')",
            message = "use a directory without a leading or trailing /, such as production/redis")
    private String prefix;

    @JsonPropertyDescription(
            "URL of S3-compatible storage, such as https://minio.storage.svc:9000. Default: the Amazon S3 endpoint of"
                    + " the region.")
    @Size(max = 512)
    @ValidationRule(
            value = "self.matches('^https?://[^/[:space:]]+/?$')",
            message = "use a URL with a scheme and without the bucket, such as https://minio.storage.svc:9000")
    private String endpoint;

    @JsonPropertyDescription("Region of the bucket. Default: us-east-1.")
    @Size(min = 1, max = 64)
    @Default("us-east-1")
    private String region;

    @JsonPropertyDescription(
            "Whether to use path-style URLs, with the bucket in the path instead of the host name. Default: true if "
                    + "endpoint is set.")
    private Boolean pathStyle;

    @JsonPropertyDescription(
            "Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: the credentials that the cloud "
                    + "provides to pods, such as an instance profile.")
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
            "Secret with the CA of the storage's certificate as ca.crt. Default: public CAs are trusted.")
    private SecretRef caSecretRef;

    @JsonPropertyDescription("ID, ARN or alias of the KMS key with which the storage encrypts new backups (SSE-KMS). A"
            + " restore does not need this field. Default: the default encryption of the bucket.")
    @Size(min = 1, max = 2048)
    @ValidationRule(
            value = "self.matches('^[!-~]*$')",
            message = "use the ID, ARN or alias of the key, without spaces, such as alias/redis-backups")
    private String kmsKeyId;
}
