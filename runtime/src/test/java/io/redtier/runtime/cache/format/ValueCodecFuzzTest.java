package io.redtier.runtime.cache.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.Storage;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * As a stored String, and as a Hash with one name or value per line, the input is decoded or fails with the documented
 * exceptions. As a JSON value, it comes back from each storage format with the same tokens, including the text of its
 * numbers.
 */
class ValueCodecFuzzTest {
    record Product(String id, BigDecimal price, double weight, List<String> tags, Map<String, Object> extra) {}

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final EntryMetadata STAMP = new EntryMetadata(7, 1_795_000_000_123L, 250);
    private static final ValueCodec<RawJson> RAW = codec(RawJson.class);
    private static final List<ValueCodec<?>> READERS = List.of(RAW, codec(Product.class), codec(Map.class));

    private static <T> ValueCodec<T> codec(Class<T> type) {
        return new ValueCodec<T>(JSON, JSON.constructType(type)).unpacking(UnpackLimit.of(1 << 20));
    }

    @FuzzTest
    void value(byte[] input) throws IOException {
        for (List<byte[]> stored : List.of(List.of(input), List.of(STAMP.before(input)), hashOfLines(input))) {
            for (ValueCodec<?> reader : READERS) {
                try {
                    assertThat(reader.decode(stored)).isNotNull();
                } catch (IOException | UnpackLimit.ExceededException documented) {
                    // The caller treats the entry as a miss, or reports its size.
                }
            }
        }
        RawJson value;
        List<String> expected;
        try {
            value = RawJson.parse(input);
            expected = tokens(value);
        } catch (IllegalArgumentException | IOException notJson) {
            return;
        }
        for (Storage.Format format : Storage.Format.values()) {
            if (format == Storage.Format.Json || value == null || fitsHash(JSON.readTree(input))) {
                Decoded<RawJson> copy = RAW.decode(RAW.encode(value, STAMP, new Storage(format, 1 << 20, 64L)));
                assertThat(tokens(requireNonNull(copy).value())).isEqualTo(expected);
                assertThat(copy.metadata()).isEqualTo(STAMP);
            }
        }
    }

    private static boolean fitsHash(JsonNode value) {
        return value.isObject() && !value.has("@redtier") && value.size() < 1_000;
    }

    private static List<byte[]> hashOfLines(byte[] input) {
        List<byte[]> parts = new ArrayList<>(List.of(HashFields.METADATA, STAMP.before(new byte[0])));
        for (String line : new String(input, ISO_8859_1).split("\n", -1)) {
            parts.add(line.getBytes(ISO_8859_1));
        }
        return parts.subList(0, parts.size() / 2 * 2);
    }

    private static List<String> tokens(@Nullable RawJson value) throws IOException {
        List<String> tokens = new ArrayList<>();
        if (value != null) {
            try (JsonParser parser = JSON.createParser(value.toBytes())) {
                while (parser.nextToken() != null) {
                    tokens.add(parser.currentToken() + " " + parser.getText());
                }
            }
        }
        return tokens;
    }
}
