package io.redtier.runtime.cache.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnpackerTest {
    private static byte[] packed(int bytes) throws IOException {
        return Compression.pack(new byte[bytes], 0L);
    }

    private static byte[] unpack(byte[] stored, long limit) throws IOException {
        return Unpacker.of(List.of(stored), UnpackLimit.of(limit)).unpack(stored, 0);
    }

    @Test
    void acceptsTheLimitAndReportsTheSizeOfALargerValue() throws IOException {
        assertThat(unpack(packed(1000), 1000)).hasSize(1000);
        assertThatThrownBy(() -> unpack(packed(1001), 1000)).isInstanceOf(UnpackLimit.ExceededException.class);
        assertThatThrownBy(() -> unpack(packed(5000), 1000)).hasMessageContaining("5000 bytes");
    }

    @Test
    void theFieldsOfAHashShareTheLimit() throws IOException {
        byte[] field = packed(600);
        Unpacker unpacker =
                Unpacker.of(List.of(new byte[] {'a'}, field, new byte[] {'b'}, field), UnpackLimit.of(1000));

        assertThat(unpacker.unpack(field, 0)).hasSize(600);
        assertThatThrownBy(() -> unpacker.unpack(field, 0)).hasMessageContaining("1200 bytes");
    }

    @Test
    void limitsSeveralGzipMembersByTheirRealSize() throws IOException {
        byte[] member = packed(600);
        byte[] both =
                ByteBuffer.allocate(2 * member.length).put(member).put(member).array();

        assertThat(unpack(both, 1200)).hasSize(1200);
        assertThatThrownBy(() -> unpack(both, 1000)).isInstanceOf(UnpackLimit.ExceededException.class);
    }

    @Test
    void aTruncatedValueIsUnreadableInsteadOfTooLarge() throws IOException {
        byte[] whole = packed(600);

        assertThatThrownBy(() -> unpack(Arrays.copyOf(whole, whole.length - 4), 1000))
                .isInstanceOf(IOException.class);
    }
}
