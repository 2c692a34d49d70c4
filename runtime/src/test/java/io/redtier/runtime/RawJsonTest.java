package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RawJsonTest {
    @ParameterizedTest
    @ValueSource(strings = {"1", "1.10", "\"ä\"", "true", "[null]", "{\"a\": {\"b\": 1e400}}"})
    void aValueLosesOnlyTheWhitespaceAroundIt(String json) {
        assertThat(RawJson.parse("\n " + json + "\t\r\n")).hasToString(json);
    }

    @Test
    void nullIsNoValue() {
        assertThat(RawJson.parse(" null ")).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "nope",
                "{",
                "\"secret",
                "1 2",
                "{}}",
                "{},\"a\":1",
                "\ufeff1",
                "1\0",
                "\0" + "1",
                "[1,]"
            })
    void anythingButOneValueInUtf8IsRejected(String text) {
        assertThatThrownBy(() -> RawJson.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("secret");
    }
}
