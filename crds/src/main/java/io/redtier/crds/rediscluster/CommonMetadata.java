package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import lombok.Data;

/** Labels and annotations for all objects of a RedisCluster. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class CommonMetadata {

    private static final String RESERVED = "k.matches('^([^/]*[.])?(redtier|kubernetes|k8s)[.]io/') && !(k in"
            + " ['app.kubernetes.io/part-of', 'app.kubernetes.io/version'])";
    private static final String RESERVED_LABEL = "(" + RESERVED + ") || k in ['rediscluster',"
            + " 'controller-revision-hash', 'pod-template-hash', 'controller-uid', 'job-name']";
    private static final String INVALID =
            "!k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?"
                    + "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')";
    private static final String USE_OTHER =
            " is reserved for Redtier or Kubernetes; use a custom key, such as example.com/team";
    private static final String KEY_FORM =
            " is not a valid key; use an optional DNS prefix and at most 63 letters, digits,"
                    + " dashes, underscores and dots, such as example.com/team";

    @JsonPropertyDescription("Labels for all objects, for example team: shop. Default: none.")
    @Size(max = 32)
    @ValidationRule(
            value = "!self.exists(k, " + RESERVED_LABEL + ")",
            message = "one of these labels" + USE_OTHER,
            messageExpression = "self.filter(k, " + RESERVED_LABEL + ")[0] + '" + USE_OTHER + "'")
    @ValidationRule(
            value = "!self.exists(k, " + INVALID + ")",
            message = "one of these keys" + KEY_FORM,
            messageExpression = "self.filter(k, " + INVALID + ")[0] + '" + KEY_FORM + "'")
    @ValidationRule(
            value = "self.all(k, self[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))",
            message = "label values can contain only letters, digits, '-', '_' and '.', and must start and end with a"
                    + " letter or digit; use an annotation for other values")
    private Map<String, @Size(max = 63) String> labels;

    // The annotations of a StatefulSet hold up to four copies of these, and are limited to 256 KiB.
    @JsonPropertyDescription("Annotations for all objects. Default: none.")
    @Size(max = 16)
    @ValidationRule(
            value = "!self.exists(k, " + RESERVED + ")",
            message = "one of these annotations" + USE_OTHER,
            messageExpression = "self.filter(k, " + RESERVED + ")[0] + '" + USE_OTHER + "'")
    @ValidationRule(
            value = "!self.exists(k, " + INVALID + ")",
            message = "one of these keys" + KEY_FORM,
            messageExpression = "self.filter(k, " + INVALID + ")[0] + '" + KEY_FORM + "'")
    private Map<String, @Size(max = 1024) String> annotations;
}
