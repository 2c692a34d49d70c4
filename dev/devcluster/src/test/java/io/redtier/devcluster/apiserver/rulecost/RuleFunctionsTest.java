package io.redtier.devcluster.apiserver.rulecost;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redtier.crdschema.RuleSyntaxException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RuleFunctionsTest {

    static Stream<String> taken() {
        return FunctionCases.taken();
    }

    static Stream<String> refused() {
        return FunctionCases.refused();
    }

    @ParameterizedTest
    @MethodSource("taken")
    void areThere(String rule) {
        assertThatCode(() -> RuleBudget.check(definition(rule), null)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("refused")
    void haveNoOtherForm(String rule) {
        assertThatThrownBy(() -> RuleBudget.check(definition(rule), null)).isInstanceOf(RuleSyntaxException.class);
    }

    private static CustomResourceDefinition definition(String rule) {
        return new KubernetesSerialization()
                .convertValue(FunctionCases.definition(rule), CustomResourceDefinition.class);
    }
}
