package io.redtier.relay.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
}
