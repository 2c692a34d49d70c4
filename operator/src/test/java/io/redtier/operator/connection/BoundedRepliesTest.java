package io.redtier.operator.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedRepliesTest {

    private static final long LARGEST = 1000;

    private static BoundedReplies replies(String sent, int atOnce, Duration longest) {
        InputStream pieces = new ByteArrayInputStream(sent.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                return super.read(buffer, offset, Math.min(length, atOnce));
            }
        };
        return new BoundedReplies(pieces, LARGEST, longest);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 100_000})
    void usualRepliesComeAsTheyWereSentHoweverManyThereAre(int atOnce) throws IOException {
        String text = "$480\r\n" + "\r\n*9".repeat(120) + "\r\n";
        String reply =
                "+OK\r\n:-17\r\n-ERR no\r\n$-1\r\n*-1\r\n*0\r\n*3\r\n*2\r\n$0\r\n\r\n:1\r\n$-1\r\n" + text + text;
        String all = reply.repeat(20);

        assertThat(new String(replies(all, atOnce, Duration.ofMinutes(1)).readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(all);
    }

    @ParameterizedTest
    @CsvSource({
        "$1001, larger",
        "$99999999999999999999, larger",
        "*2147483647, larger",
        "*2 $600 *40, larger",
        ">1, RESP2",
        "%1, RESP2"
    })
    void whatAServerAnnouncesEndsTheReplyBeforeThereIsRoomForIt(String lines, String why) {
        String sent = lines.replace(" ", "\r\n").replace("$600", "$600\r\n" + "x".repeat(600)) + "\r\n";
        assertThatThrownBy(() -> replies(sent, 100, Duration.ofMinutes(1)).readAllBytes())
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why);
    }

    @Test
    void depthAndLinesHaveAnEnd() {
        assertThatThrownBy(() ->
                        replies("*1\r\n".repeat(20), 100, Duration.ofMinutes(1)).readAllBytes())
                .hasMessageContaining("deeper than 16 levels");
        assertThatThrownBy(() -> replies("+" + "x".repeat(70_000), 100, Duration.ofMinutes(1))
                        .readAllBytes())
                .hasMessageContaining("a line of the Redis reply");
    }

    @Test
    void aReplyThatComesLetterByLetterEndsInTime() {
        assertThatThrownBy(() -> replies("+PONG\r\n", 1, Duration.ZERO).readAllBytes())
                .hasMessageContaining("took longer");
    }
}
