package io.redtier.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.types.SimpleType;
import dev.cel.parser.CelStandardMacro;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.NamedRuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.Validation;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which RedisClusters the chart's ValidatingAdmissionPolicy lets go, by the expressions that API servers evaluate. */
class DeletionProtectionTest {

    private static final Cel CEL = CelFactory.plannerCelBuilder()
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addVar("oldObject", SimpleType.DYN)
            .build();

    private static final String CLUSTER = """
            apiVersion: redtier.io/v1alpha1
            kind: RedisCluster
            metadata: {name: shop, namespace: store%s}
            spec: {mode: Standalone, version: "7.0", memory: {maxMemory: 64Mi}}
            """;

    private final ValidatingAdmissionPolicy policy = policy();
    private final Validation rule = policy.getSpec().getValidations().get(0);

    @Test
    void looksAtDeletionsOfRedisClustersAlone() {
        assertThat(policy.getSpec().getMatchConstraints().getResourceRules())
                .singleElement()
                .extracting(NamedRuleWithOperations::getOperations, NamedRuleWithOperations::getResources)
                .asString()
                .isEqualTo("[[DELETE], [redisclusters]]");
    }

    @Test
    void onlyOneThatIsProtectedStays() throws Exception {
        assertThat(evaluate(rule.getExpression(), "")).isEqualTo(true);
        assertThat(evaluate(rule.getExpression(), ", annotations: {a: b}")).isEqualTo(true);
        assertThat(evaluate(rule.getExpression(), ", annotations: {redtier.io/protected: \"false\"}"))
                .isEqualTo(true);
        assertThat(evaluate(rule.getExpression(), ", annotations: {redtier.io/protected: \"true\"}"))
                .isEqualTo(false);
    }

    @Test
    void theRefusalSaysHowToLiftIt() throws Exception {
        assertThat(evaluate(rule.getMessageExpression(), ", annotations: {redtier.io/protected: \"true\"}"))
                .asString()
                .endsWith("kubectl annotate rdc shop -n store redtier.io/protected-")
                .hasSizeLessThanOrEqualTo(200);
    }

    private static Object evaluate(String expression, String metadata) throws Exception {
        Map<?, ?> cluster = new YAMLMapper().readValue(CLUSTER.formatted(metadata), Map.class);
        return CEL.createProgram(CEL.compile(expression).getAst()).eval(Map.of("oldObject", cluster));
    }

    /** Without the lines that helm fills in. */
    private static ValidatingAdmissionPolicy policy() {
        try {
            String template = Files.readString(Path.of("../helm/redtier/templates/deletion-protection.yaml"));
            return Serialization.unmarshal(
                    template.replaceAll("(?m)^.*[{][{].*$", "").split("(?m)^---$", 2)[0],
                    ValidatingAdmissionPolicy.class);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
