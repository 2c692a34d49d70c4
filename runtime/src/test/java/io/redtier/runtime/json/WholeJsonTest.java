package io.redtier.runtime.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WholeJsonTest {
    private static final ObjectMapper JSON =
            WholeJson.keepingOrder(JsonMapper.builder().findAndAddModules().build());

    record Account(String login, @JsonIgnore boolean blocked) {}

    record Row(Map<String, Object> columns) {}

    record Trip(ZonedDateTime departs, Set<String> stops) {}

    record Detail(long id, String name, Instant since) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(long id, String note) {}

    private static <T> WholeJson<T> of(Class<T> type) {
        return new WholeJson<>(JSON, JSON.constructType(type));
    }

    @Test
    void rejectsValuesThatWouldBeAltered() {
        assertThatThrownBy(() -> of(Account.class).write(new Account("secret", true)))
                .isInstanceOf(NotWholeException.class)
                .hasMessageContaining("Account.blocked changes when it is serialized as JSON")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> of(Row.class).write(new Row(Map.of("id", 7L))))
                .hasMessageContaining("Row.columns[] changes when it is serialized as JSON");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "''", "'AA=='", "'AAE='", "'+/+/'", "'+/+/' \t\n", " 'AAE='", "'+\\/+/'", "'AAAA AAE='", "[1,2]",
                        "null",
                "'AAE'", "'AA'", "'A==='", "'AAAA===='", "'AA==AAAA'", "'-_-_'", "'AAE=", "'", "'AA','AAA'", "'AB=='"
            })
    void readsBytesAsJacksonDoes(String text) throws IOException {
        byte[] stored = text.replace('\'', '"').getBytes(UTF_8);
        byte[] expected;
        try {
            expected = JSON.readValue(stored, byte[].class);
        } catch (IOException invalid) {
            assertThatThrownBy(() -> of(byte[].class).readTrusted(stored)).isInstanceOf(IOException.class);
            return;
        }
        assertThat(of(byte[].class).readTrusted(stored)).isEqualTo(expected);
    }

    @Test
    void readsBytesInTheNotationOfTheMapper() throws IOException {
        ObjectMapper hex = new ObjectMapper()
                .registerModule(new SimpleModule().addDeserializer(byte[].class, new JsonDeserializer<>() {
                    @Override
                    public byte[] deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                        return HexFormat.of().parseHex(parser.getText());
                    }
                }));
        assertThat(new WholeJson<byte[]>(hex, hex.constructType(byte[].class)).readTrusted("\"0102\"".getBytes(UTF_8)))
                .containsExactly(1, 2);
    }

    @Test
    void keepsZonesAndTheOrderOfSets() throws IOException {
        Trip trip = new Trip(
                ZonedDateTime.parse("2030-03-01T07:30+09:00[Asia/Tokyo]"), new LinkedHashSet<>(List.of("z", "a", "m")));

        Trip copy = of(Trip.class).read(of(Trip.class).write(trip));
        assertThat(copy).isEqualTo(trip);
        assertThat(copy.stops()).containsExactly("z", "a", "m");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"id\":1,\"since\":null}",
                "{\"id\":1.5,\"name\":null,\"since\":null}",
                "{\"id\":null,\"name\":null,\"since\":null}",
                "{\"id\":1,\"name\":7,\"since\":null}"
            })
    void rejectsJsonOfAnotherType(String stored) {
        assertThatThrownBy(() -> of(Detail.class).read(stored.getBytes(UTF_8))).isInstanceOf(IOException.class);
    }

    @Test
    void readsWhatOtherLanguagesWrite() throws IOException {
        byte[] stored = "{ \"since\": \"1970-01-01T00:00:00Z\", \"name\": null, \"id\": 1 }\n".getBytes(UTF_8);

        assertThat(of(Detail.class).read(stored)).isEqualTo(new Detail(1, null, Instant.EPOCH));
        assertThat(of(Sparse.class).read("{\"id\":1}".getBytes(UTF_8))).isEqualTo(new Sparse(1, null));
    }
}
