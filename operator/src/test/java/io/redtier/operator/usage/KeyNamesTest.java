package io.redtier.operator.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyNamesTest {

    @Test
    void keepsTextAndEscapesWhatCouldControlATerminal() {
        assertThat(KeyNames.printable("größe:{商品 7}")).isEqualTo("größe:{商品 7}");
        assertThat(KeyNames.printable("a\r\n\u001b]0;x\\x00" + (char) 0x202e))
                .isEqualTo("a\\x0d\\x0a\\x1b]0;x\\\\x00\\xe2\\x80\\xae");
    }

    @Test
    void masksACredentialBeforeTheKeyIsTruncated() {
        String path = "/a".repeat(55) + "/";

        assertThat(KeyNames.printable(path + "c1f0a9d37be24c58a6e19f04d2b7735e"))
                .startsWith(path + "c1f0a9d3***");
    }

    @Test
    void truncatesLongKeysBetweenCharacters() {
        assertThat(KeyNames.printable("😀".repeat(100_000))).isEqualTo("😀".repeat(62) + "...");
    }

    @Test
    void anyBytesBecomeShortVisibleText() {
        Random random = new Random(50);
        for (int i = 0; i < 500; i++) {
            byte[] key = new byte[random.nextInt(i % 2 == 0 ? 30 : 700)];
            random.nextBytes(key);
            assertThat(KeyNames.printable(key)).hasSizeLessThanOrEqualTo(128).doesNotContainPattern("\\p{C}");
        }
    }
}
