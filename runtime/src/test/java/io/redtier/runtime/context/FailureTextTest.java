package io.redtier.runtime.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FailureTextTest {
    private final IOException root = new IOException("full");

    @Test
    void doesNotRepeatACauseThatTheMessageContains() {
        assertThat(FailureText.of(new Exception(root))).isEqualTo("java.lang.Exception: java.io.IOException: full");
    }

    @Test
    void truncationKeepsBothExceptions() {
        assertThat(FailureText.of(new Exception("x".repeat(2000) + root, root)))
                .hasSize(1000)
                .endsWith("x; caused by java.io.IOException: full");
        assertThat(FailureText.of(new Exception("outer", new IOException("x".repeat(2000)))))
                .hasSize(1000)
                .startsWith("java.lang.Exception: outer; caused by java.io.IOException: x");
    }

    @Test
    void toleratesACycleOfCauses() {
        Exception outer = new Exception("outer", root);
        root.initCause(outer);
        assertThat(FailureText.of(outer)).startsWith("java.lang.Exception: outer");
    }
}
