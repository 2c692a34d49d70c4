package io.redtier.manifests.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlowColonsTest {

    /** The expected values are the output of kubectl 1.35. An arrow is a tab, and a pilcrow is a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            {a: b:}        ; {"a":"b:"}
            {a: b::}       ; {"a":"b::"}
            {a:}           ; {"a:":null}
            {a:, b: c}     ; {"a:":null,"b":"c"}
            [a:]           ; ["a:"]
            [a:,b:]        ; ["a:","b:"]
            [a :]          ; ["a :"]
            [a¶:]          ; ["a :"]
            [1:, -:, 😀:]  ; ["1:","-:","😀:"]
            [!!str a:]     ; ["a:"]
            [&x a:, *x]    ; ["a:","a:"]
            [&x a, *x, b:] ; ["a","a","b:"]
            [&x a, {*x:}]  ; ["a",{"a":null}]
            [a: ]          ; [{"a":null}]
            [a:→]          ; [{"a":null}]
            [a:¶]          ; [{"a":null}]
            {"a":}         ; {"a":null}
            {"a":[b]}      ; {"a":["b"]}
            ["a:]", 'b:}'] ; ["a:]","b:}"]
            a:]            ; "a:]"
            {a: :}         ; error
            """)
    void readsAColonAtTheEndOfAValueAsKubectlDoes(String written, String expected) {
        String text = "kind: A\nv: " + written.replace('→', '\t').replace('¶', '\n') + "\n";

        ManifestReader.Result result = ManifestReader.read(List.of(new SourceFile("f", text.getBytes(UTF_8))), "shop");

        assertThat(
                        result.findings().isEmpty()
                                ? result.manifests().get(0).json().get("v").toString()
                                : "error")
                .isEqualTo(expected);
    }
}
