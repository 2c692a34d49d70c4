package io.redtier.runtime.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.graph.AllowedClasses;
import io.redtier.runtime.graph.ObjectGraphs;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.key.KeyParts;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares keys and entries with those that version 1.3.0 has written, so that both versions can share a cache. */
class StoredFormatTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    record Row(long id, String name, BigDecimal price) {}

    /** A key like Spring Data's {@code PageRequest}. */
    static final class Request implements Serializable {
        private static final long serialVersionUID = 1;

        final int number;

        Request(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Request request && number == request.number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    /** A value that is stored as an object graph, because its type leaves a class open. */
    record Slice(List<Row> rows, Serializable request) {}

    record Sample(String name, Object key, JavaType type, Object value, String secret) {
        ObjectCodec codec() {
            ObjectGraphs graphs = new ObjectGraphs(getClass().getClassLoader(), new AllowedClasses().forType(type));
            return new ObjectCodec(
                    "products", type, new JsonTypes(JSON), graphs, new EntrySigner(() -> Optional.ofNullable(secret)));
        }

        /** Returns the key's text, and the entry's form, label and body. */
        String written() throws Exception {
            CacheKey stable = CacheKey.of(key);
            LabeledEntry entry = codec().encode(stable, value);
            Base64.Encoder base64 = Base64.getEncoder();
            return String.join(
                    " ",
                    stable.text(),
                    entry.form().name(),
                    base64.encodeToString(entry.label()),
                    base64.encodeToString(entry.body()));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Sample> samples() {
        Row lamp = new Row(1, "lamp", new BigDecimal("19.99"));
        List<Row> rows = new ArrayList<>(List.of(lamp, new Row(2, "desk", new BigDecimal("120.00"))));
        JavaType list = JSON.getTypeFactory().constructCollectionType(List.class, Row.class);
        JavaType slice = JSON.constructType(Slice.class);
        Request request = new Request(3);
        return List.of(
                new Sample("record", 42L, JSON.constructType(Row.class), lamp, null),
                new Sample("list", new KeyParts(new Object[] {"desks", null, lamp}), list, rows, null),
                new Sample("graph", new KeyParts(new Object[] {7, Locale.FRANCE}), slice, new Slice(rows, 3), null),
                new Sample("signed-graph", request, slice, new Slice(rows, request), "a-signing-key"));
    }

    /** The file must not be regenerated with a later version. */
    private static String released(Sample sample) throws IOException {
        try (InputStream file = StoredFormatTest.class.getResourceAsStream("/object-entries-1.3.0.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(sample.name() + "="))
                    .map(line -> line.substring(sample.name().length() + 1))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void writesTheSameBytesAsVersion130(Sample sample) throws Exception {
        assertThat(sample.written()).isEqualTo(released(sample));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void readsTheEntriesOfVersion130(Sample sample) throws Exception {
        String[] parts = released(sample).split(" ", -1);
        Base64.Decoder base64 = Base64.getDecoder();
        LabeledEntry entry =
                new LabeledEntry(LabeledEntry.Form.valueOf(parts[1]), base64.decode(parts[2]), base64.decode(parts[3]));

        assertThat(sample.codec().decode(CacheKey.of(sample.key()), entry)).isEqualTo(sample.value());
    }
}
