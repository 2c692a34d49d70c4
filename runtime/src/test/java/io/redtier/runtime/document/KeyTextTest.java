package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import java.nio.charset.StandardCharsets;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class KeyTextTest {
    @Provide
    Arbitrary<String> keys() {
        return Arbitraries.strings()
                .withChars('a', '}', 'd', '8', '\uD83D', '\uDE00', '\uFDD0', 'é')
                .ofMaxLength(12);
    }

    @Property(seed = "1", tries = 500)
    void everyKeyHasBytesOfItsOwn(@ForAll("keys") String key, @ForAll("keys") String other) {
        String text = KeySchema.text(key);
        assertThat(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8))
                .isEqualTo(text);
        assertThat(KeySchema.keyOf(text)).isEqualTo(key);
        assertThat(KeySchema.text(other).equals(text)).isEqualTo(other.equals(key));
    }

    @Property(seed = "1", tries = 500)
    void wholeCharactersStayAsTheyAre(@ForAll("keys") String key) {
        String whole = new String(key.replace("\uFDD0", "").getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        assertThat(KeySchema.text(whole)).isSameAs(whole);
    }
}
