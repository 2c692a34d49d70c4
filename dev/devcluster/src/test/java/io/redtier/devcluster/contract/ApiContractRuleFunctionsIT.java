package io.redtier.devcluster.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.devcluster.apiserver.rulecost.FunctionCases;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which functions the rules of a definition may call, and in which form. */
@ApiContract
record ApiContractRuleFunctionsIT(Api api) {

    private static final String DRY_RUN = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All";

    static Stream<String> taken() {
        return FunctionCases.taken();
    }

    static Stream<String> refused() {
        return FunctionCases.refused();
    }

    @ParameterizedTest
    @MethodSource("taken")
    void areThere(String rule) {
        api.post(DRY_RUN, FunctionCases.definition(rule).toString()).ok();
    }

    @ParameterizedTest
    @MethodSource("refused")
    void haveNoOtherForm(String rule) {
        assertThat(api.post(DRY_RUN, FunctionCases.definition(rule).toString()).refused(422, "Invalid"))
                .contains("x-kubernetes-validations[0].rule: Invalid value")
                .contains("compilation failed");
    }
}
