package io.redtier.runtime.cache.format;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.json.WholeJson;
import io.redtier.runtime.redis.script.ScriptValues;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StructureLabelTest {
    private static final JsonMapper JSON =
            JsonMapper.builder().findAndAddModules().build();

    record Token(int expires) {}

    record Renamed(Integer expires) {}

    record Timed(Instant expires) {}

    record Weekly(DayOfWeek expires) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Extended(int expires, Extended parent) {}

    private static List<byte[]> stored(Object value, Storage.Format format) throws IOException {
        return new ValueCodec<>(JSON, JSON.constructType(value.getClass()))
                .encode(value, EntryMetadata.NONE, new Storage(format, 1 << 20, null));
    }

    private static @Nullable Object read(List<byte[]> parts, Class<?> type) throws IOException {
        return requireNonNull(new ValueCodec<>(JSON, JSON.constructType(type)).decode(parts))
                .value();
    }

    @ParameterizedTest
    @EnumSource(Storage.Format.class)
    void aChangedStructureIsAMiss(Storage.Format format) throws IOException {
        List<byte[]> parts = stored(new Token(1), format);
        for (Class<?> changed : List.of(Timed.class, Weekly.class, Extended.class)) {
            assertThatThrownBy(() -> read(parts, changed)).hasMessageContaining("another structure");
        }
    }

    @ParameterizedTest
    @EnumSource(Storage.Format.class)
    void aRenamedClassAMapAndATreeAreHits(Storage.Format format) throws IOException {
        List<byte[]> parts = stored(new Token(1), format);

        assertThat(read(parts, Renamed.class)).isEqualTo(new Renamed(1));
        assertThat(read(parts, Map.class)).isEqualTo(Map.of("expires", 1));
        assertThat(read(parts, JsonNode.class)).hasToString("{\"expires\":1}");
    }

    @Test
    void aNumberIsNotServedAsATime() throws IOException {
        List<byte[]> parts = stored(1_700_000_000_000L, Storage.Format.Json);

        assertThat(read(parts, Long.class)).isEqualTo(1_700_000_000_000L);
        assertThatThrownBy(() -> read(parts, Instant.class)).hasMessageContaining("another structure");
    }

    @Test
    void entriesAreSharedWithVersionsThatHaveNoLabel() throws IOException {
        assertThat(read(List.of(ScriptValues.bytes("{\"expires\":1}\n")), Token.class))
                .isEqualTo(new Token(1));
        assertThat(new WholeJson<Token>(JSON, JSON.constructType(Token.class))
                        .read(stored(new Token(1), Storage.Format.Json).get(0)))
                .isEqualTo(new Token(1));
    }
}
