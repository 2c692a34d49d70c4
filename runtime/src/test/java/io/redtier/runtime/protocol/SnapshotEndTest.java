package io.redtier.runtime.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class SnapshotEndTest {

    @Test
    void findsAMarkInChunksOfAnySize() throws IOException {
        String mark = "0123456789".repeat(4);
        byte[] stream = ("REDIS0010" + "x".repeat(50) + mark).getBytes(StandardCharsets.US_ASCII);
        for (int size = 1; size <= stream.length; size++) {
            SnapshotEnd end = new SnapshotEnd("$EOF:" + mark);
            for (int at = 0; at < stream.length; at += size) {
                assertThat(end.isReached()).isFalse();
                end.consume(Arrays.copyOfRange(stream, at, at + size), Math.min(size, stream.length - at));
            }
            assertThat(end.isReached()).as("chunks of %d bytes", size).isTrue();
        }
    }

    @Test
    void doesNotReadPastASnapshotWithALength() throws IOException {
        SnapshotEnd end = new SnapshotEnd("$100");
        end.consume(new byte[64], 64);

        assertThat(end.readable(64)).isEqualTo(36);
        assertThat(end.isReached()).isFalse();
        end.consume(new byte[64], 36);
        assertThat(end.isReached()).isTrue();
    }

    @Test
    void copiesExactlyTheSnapshotInChunksOfAnySize() throws IOException {
        String mark = "0123456789".repeat(4);
        String snapshot = "REDIS0010" + mark.substring(0, 39) + "abcdefghijklmnopqrstuvwxyz".repeat(3);
        for (int size = 1; size <= snapshot.length() + mark.length(); size++) {
            assertThat(copy("$EOF:" + mark, snapshot + mark, size)).isEqualTo(snapshot);
            assertThat(copy("$" + snapshot.length(), snapshot + "*1", size)).isEqualTo(snapshot);
        }
        assertThatThrownBy(() -> copy("$EOF:" + mark, snapshot + mark.substring(0, 39), 7))
                .isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> copy("$1000", snapshot, 7)).isInstanceOf(EOFException.class);
    }

    private static String copy(String announcement, String sent, int chunk) throws IOException {
        InputStream in = new ByteArrayInputStream(sent.getBytes(StandardCharsets.US_ASCII)) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                return super.read(buffer, offset, Math.min(length, chunk));
            }

            @Override
            public synchronized int available() {
                return 0;
            }
        };
        ByteArrayOutputStream copied = new ByteArrayOutputStream();
        try (RespConnection connection = new RespConnection(new Socket(), in, OutputStream.nullOutputStream())) {
            new SnapshotEnd(announcement).copy(connection, copied);
        }
        return copied.toString(StandardCharsets.US_ASCII);
    }
}
