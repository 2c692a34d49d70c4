package io.redtier.kubectl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CliArgumentsTest {

    @ParameterizedTest
    @ValueSource(strings = {"-x SET a", "-n 2 -X tag SET a tag", "--pipe", "-n 2", "--raw", "-n", "--unknown GET a"})
    void passesTheInputOn(String arguments) {
        assertThat(CliArguments.mayReadInput(List.of(arguments.split(" ")))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET -x", "-n 2 DEL a", "--json MONITOR", "-r -1 PING", "--scan --pattern -x", "--stat"})
    void leavesTheInputToTheCaller(String arguments) {
        assertThat(CliArguments.mayReadInput(List.of(arguments.split(" ")))).isFalse();
    }
}
