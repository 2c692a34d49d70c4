package io.redtier.runtime.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplyDecoderTest {
    @Test
    void decodesTheSameRepliesFromPiecesOfEverySize() throws ProtocolException {
        String input = "+OK\r\n$6\r\n\r\n$1\n\u00ff\r\n$0\r\n\r\n$-1\r\n:-12\r\n-MOVED 1 node:1\r\n";

        for (int size = 1; size <= input.length(); size++) {
            assertThat(decode(input, size))
                    .as("pieces of %s bytes", size)
                    .containsExactly("OK", "\r\n$1\n\u00ff", "", null, -12L, "error MOVED 1 node:1");
        }
    }

    @Test
    void truncatesALongErrorAndContinuesAfterIt() throws ProtocolException {
        assertThat(decode("-" + "e".repeat(5000) + "\r\n:1\r\n", 100)).containsExactly("error " + "e".repeat(1023), 1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*1\r\n", "HTTP/1.1 400\r\n", "\r\n", "$x\r\n", "$1\r\nab\r\n", "$11\r\n"})
    void rejectsArraysOtherProtocolsAndOversizedStrings(String input) {
        assertThatThrownBy(() -> decode(input, 3)).isInstanceOf(ProtocolException.class);
    }

    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    private static List<Object> decode(String input, int size) throws ProtocolException {
        ReplyDecoder decoder = new ReplyDecoder(10);
        byte[] bytes = input.getBytes(ISO_8859_1);
        List<Object> replies = new ArrayList<>();
        for (int from = 0; from < bytes.length; from += size) {
            ByteBuffer piece = ByteBuffer.wrap(bytes, from, Math.min(size, bytes.length - from));
            while (piece.hasRemaining()) {
                Object reply = decoder.next(piece);
                if (reply instanceof byte[] string) {
                    replies.add(new String(string, ISO_8859_1));
                } else if (reply instanceof ErrorReplyException error) {
                    replies.add("error " + error.getMessage());
                } else if (reply != ReplyDecoder.INCOMPLETE) {
                    replies.add(reply);
                }
            }
        }
        return replies;
    }
}
