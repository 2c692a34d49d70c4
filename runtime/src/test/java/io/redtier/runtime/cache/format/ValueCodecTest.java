package io.redtier.runtime.cache.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.redis.script.ScriptValues;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ValueCodecTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final EntryMetadata STAMP = new EntryMetadata(1_795_000_000_000_001L, 1_795_000_000_123L, 250);

    record Product(
            String id,
            BigDecimal price,
            List<String> tags,
            @Nullable String note) {}

    private static final Product LAMP =
            new Product("\"42\"", new BigDecimal("19.900000000000000001"), List.of("a", "b"), null);

    private static <T> ValueCodec<T> codec(Class<T> type) {
        return new ValueCodec<>(JSON, JSON.constructType(type));
    }

    private static Storage storage(Storage.Format format, @Nullable Long compressAbove) {
        return new Storage(format, 1 << 20, compressAbove);
    }

    @ParameterizedTest
    @EnumSource(Storage.Format.class)
    void readsWhatItWrote(Storage.Format format) throws IOException {
        ValueCodec<Product> codec = codec(Product.class);
        for (Long compressAbove : new Long[] {null, 1L}) {
            Storage storage = storage(format, compressAbove);
            assertThat(codec.decode(codec.encode(LAMP, STAMP, storage))).isEqualTo(new Decoded<>(LAMP, STAMP));
            assertThat(codec.decode(codec.encode(null, STAMP, storage))).isEqualTo(new Decoded<>(null, STAMP));
        }
        assertThat(codec.decode(codec.encode(LAMP, EntryMetadata.NONE, storage(format, null))))
                .isEqualTo(new Decoded<>(LAMP, EntryMetadata.NONE));
        assertThat(codec.decode(List.of())).isNull();
    }

    @Test
    void jsonOfWhichNothingElseIsKnownIsStoredAsItIs() throws IOException {
        List<byte[]> parts = codec(String.class).encode("lamp", EntryMetadata.NONE, storage(Storage.Format.Json, null));
        assertThat(parts).hasSize(1);
        assertThat(parts.get(0)).asString(StandardCharsets.UTF_8).isEqualTo("\"lamp\"");
    }

    @Test
    void aHashHasAFieldForEachProperty() throws IOException {
        List<byte[]> parts = codec(Product.class).encode(LAMP, STAMP, storage(Storage.Format.Hash, null));
        List<String> texts = new ArrayList<>();
        parts.subList(2, parts.size())
                .forEach(part -> texts.add(new String(part, StandardCharsets.UTF_8).stripTrailing()));
        assertThat(texts)
                .containsExactly(
                        "id",
                        "\"\\\"42\\\"\"",
                        "price",
                        "19.900000000000000001",
                        "tags",
                        "[\"a\",\"b\"]",
                        "note",
                        "null");
    }

    @Test
    void whatFitsNoHashIsRefusedWithTheRemedy() {
        Storage hash = storage(Storage.Format.Hash, null);
        assertThatThrownBy(() -> codec(String.class).encode("lamp", STAMP, hash))
                .hasMessage("the value has no fields, which storage.format Hash requires; use storage.format Json");
        assertThatThrownBy(() -> codec(Map.class).encode(Map.of("@redtier", 1), STAMP, hash))
                .hasMessageStartingWith(
                        "the value has a field @redtier, which storage.format Hash reserves; rename the field");
        Map<String, Integer> wide = IntStream.range(0, 1_000).boxed().collect(Collectors.toMap(i -> "f" + i, i -> i));
        assertThatThrownBy(() -> codec(Map.class).encode(wide, STAMP, hash))
                .hasMessage("the value has 1000 fields, but storage.format Hash"
                        + " allows at most 999; use storage.format Json");
    }

    @Test
    void whatIsNotOursIsRefused() {
        ValueCodec<Product> codec = codec(Product.class);
        assertThatThrownBy(() -> codec.decode(List.of("{broken".getBytes(StandardCharsets.UTF_8))))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the stored value is not valid JSON for ");
        assertThatThrownBy(() -> codec.decode(List.of(ScriptValues.bytes("id"), ScriptValues.bytes("\"42\""))))
                .isInstanceOf(IOException.class)
                .hasMessage("the stored Hash has no field @redtier");
    }

    @Test
    void joinsAHashToTheJsonThatWasWritten() throws IOException {
        Storage hash = storage(Storage.Format.Hash, null);
        assertThat(HashFields.join(codec(Product.class).encode(LAMP, STAMP, hash))
                        .value())
                .isEqualTo(JSON.writeValueAsBytes(LAMP));
        for (Map<String, Integer> value :
                List.of(Map.<String, Integer>of(), Map.of("a\"b", 1, "c\\d", 2, "e\nf", 3, "größe", 4, "", 5))) {
            assertThat(HashFields.join(codec(Map.class).encode(value, STAMP, hash))
                            .value())
                    .isEqualTo(JSON.writeValueAsBytes(value));
        }
    }

    @Test
    void sortsTheFieldsOfAHashUnlessOneIsUnknown() {
        FieldOrder order = new FieldOrder(JSON, JSON.constructType(Product.class));
        assertThat(order.sort(parts("note", "1", "@redtier", "2", "id", "3")))
                .containsExactlyElementsOf(parts("@redtier", "2", "id", "3", "note", "1"));
        assertThat(order.sort(parts("note", "1", "other", "2", "id", "3")))
                .containsExactlyElementsOf(parts("note", "1", "other", "2", "id", "3"));
    }

    private static List<byte[]> parts(String... texts) {
        return Stream.of(texts)
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void aHashKeepsDoublesInAMap() throws IOException {
        Map<String, Object> value = Map.of("whole", 12345678.0, "zero", -0.0, "nested", List.of(1.0E10));
        var codec = codec(Map.class);

        assertThat(codec.decode(codec.encode(value, STAMP, storage(Storage.Format.Hash, null))))
                .isEqualTo(new Decoded<>(value, STAMP));
    }

    @Test
    void aHashKeepsTheTextOfNumbers() throws IOException {
        RawJson value = RawJson.parse("{\"a\":1.5e1,\"b\":[-0,{\"c\":0.00000010}],\"d\":1e9999999999}");
        ValueCodec<RawJson> codec = codec(RawJson.class);

        assertThat(codec.decode(codec.encode(value, STAMP, storage(Storage.Format.Hash, null))))
                .isEqualTo(new Decoded<>(value, STAMP));
    }

    @Test
    void aFieldOfALoadedValueKeepsItsDigits() throws IOException {
        ValueCodec<Product> codec = codec(Product.class);

        assertThat(codec.field(LAMP, "price", BigDecimal.class)).isEqualTo(LAMP.price());
        assertThat(codec.field(LAMP, "note", String.class)).isNull();
        assertThat(codec.field(LAMP, "unknown", String.class)).isNull();
    }

    @Test
    void readsAFieldOfLoadedRawJson() throws IOException {
        RawJson value = RawJson.parse("{\"old\":{\"price\":2},\"price\":1.50}");

        assertThat(codec(RawJson.class).field(value, "price", BigDecimal.class)).isEqualTo(new BigDecimal("1.50"));
    }
}
