package io.redtier.runtime.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.StdConverter;

class ApplicationMapperTest {
    /** The mapper of 1.2.0. */
    private static final ObjectMapper LIBRARY = new ObjectMapper().findAndRegisterModules();

    record Order(String orderId, int pageCount, DayOfWeek day) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(String orderId, DayOfWeek dueDay) {}

    @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
    record Named(String orderId) {}

    record Event(ZonedDateTime dueAt, Object data) {}

    interface Address {}

    record Email(String userName) implements Address {}

    record Letter(Address sendTo) {}

    @JsonDeserialize(as = Email.class)
    @com.fasterxml.jackson.databind.annotation.JsonDeserialize(as = Email.class)
    interface AddressMixIn {}

    static final class ToCents extends StdConverter<Long, Long> {
        @Override
        public Long convert(Long euros) {
            return euros * 100;
        }
    }

    record Price(
            @JsonDeserialize(converter = ToCents.class) Long cents,
            @JsonDeserialize(as = Email.class) Address to) {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    @JsonDeserialize(builder = Built.Builder.class)
    static final class Built {
        private final int pageCount;
        private final boolean isUrgent;

        private Built(Builder builder) {
            pageCount = builder.pageCount;
            isUrgent = builder.isUrgent;
        }

        public int getPageCount() {
            return pageCount;
        }

        public boolean isUrgent() {
            return isUrgent;
        }

        @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
        @JsonPOJOBuilder(withPrefix = "")
        static final class Builder {
            private int pageCount = 1;
            private boolean isUrgent;

            public Builder pageCount(int count) {
                pageCount = count;
                return this;
            }

            public Builder isUrgent(boolean urgent) {
                isUrgent = urgent;
                return this;
            }

            public Built build() {
                return new Built(this);
            }
        }
    }

    static Stream<Object> mappers() {
        return Stream.of(
                JsonMapper.builder()
                        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                        .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                        .addMixIn(Address.class, AddressMixIn.class)
                        .build(),
                LIBRARY.copy()
                        .setPropertyNamingStrategy(com.fasterxml.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)
                        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                        .addMixIn(Address.class, AddressMixIn.class));
    }

    private static <T> PayloadJson<T> json(Object mapper, boolean writes, Class<T> type) {
        return new PayloadJson<>(
                "queue",
                PayloadFormat.of(LIBRARY, false, () -> mapper, writes),
                LIBRARY.constructType(type),
                loss -> {});
    }

    private static byte[] bytes(String json) {
        return json.replace("'", "\"").getBytes(UTF_8);
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void readsPayloadsWithTheNamesThatTheyWereWrittenWith(Object mapper) throws IOException {
        Tolerant order = new Tolerant("A", DayOfWeek.MONDAY);
        byte[] usual = json(mapper, false, Tolerant.class).write(order);
        byte[] optedIn = json(mapper, true, Tolerant.class).write(order);

        assertThat(usual).isEqualTo(bytes("{'orderId':'A','dueDay':'MONDAY'}"));
        assertThat(optedIn).isEqualTo(bytes("{'order_id':'A','due_day':'MONDAY'} \t \t"));
        for (byte[] stored : List.of(
                usual,
                optedIn,
                bytes("{'order_id':'A','due_day':'MONDAY','other':1}"),
                bytes("{'orderId':'A','dueDay':'MONDAY','other':1}"))) {
            assertThat(json(mapper, false, Tolerant.class).read(stored)).isEqualTo(order);
            assertThat(json(mapper, true, Tolerant.class).read(stored)).isEqualTo(order);
        }
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void aTolerantMapperDropsNoData(Object mapper) {
        PayloadJson<Order> orders = json(mapper, false, Order.class);
        for (String stored : List.of(
                "{'orderId':'A','pageCount':1,'coupon':'new'}",
                "{'order_id':'A','page_count':1,'coupon':'new'}",
                "{'order_id':'A','page_count':1.5}",
                "{'order_id':'A','page_count':1,'day':'NEW'}")) {
            assertThatThrownBy(() -> orders.read(bytes(stored))).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> orders.read(bytes(stored + " \t \t"))).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> json(mapper, false, Tolerant.class).read(bytes("{'orderId':'A','dueDay':'NEW'}")))
                .hasMessageContaining("Tolerant.dueDay");
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void appliesMixInsToTheJsonOfEarlierVersions(Object mapper) throws IOException {
        Letter letter = new Letter(new Email("ada"));
        PayloadJson<Letter> letters = json(mapper, false, Letter.class);
        letters.noteConsumer();

        assertThat(letters.write(letter)).isEqualTo(bytes("{'sendTo':{'userName':'ada'}}"));
        assertThat(letters.read(letters.write(letter))).isEqualTo(letter);
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void servesPendingChangesOfBothFormats(Object mapper) throws IOException {
        Letter letter = new Letter(new Email("ada"));
        PayloadJson<Letter> letters = json(mapper, false, Letter.class);
        WholeJson<Letter> usual = new WholeJson<>(LIBRARY, LIBRARY.constructType(Letter.class));

        assertThat(letters.readComplete(letters.write(letter), usual)).isEqualTo(letter);
        assertThat(letters.readComplete(json(mapper, true, Letter.class).write(letter), usual))
                .isEqualTo(letter);
        assertThat(letters.readComplete(json(mapper, true, Letter.class).write(null), usual))
                .isNull();
        assertThat(letters.readKnownProperties(bytes("{'send_to':{'user_name':'ada'},'new':1} \t \t")))
                .isEqualTo(letter);
        assertThatThrownBy(() -> letters.readComplete(bytes("{} \t \t"), usual)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void checksForLossesAfterTheOptIn(Object mapper) throws IOException {
        ZonedDateTime tokyo = ZonedDateTime.parse("2027-03-01T09:00+09:00[Asia/Tokyo]");
        PayloadJson<Event> events = json(mapper, true, Event.class);

        assertThat(events.read(events.write(new Event(tokyo, new Email("ada")))))
                .isEqualTo(new Event(tokyo, Map.of("user_name", "ada")));
        assertThatThrownBy(() -> events.write(new Event(tokyo, new BigDecimal("12345678901234567.89"))))
                .hasMessageContaining("Event.data changes");
    }

    @Test
    void readsJsonNamingOfJackson3WithoutWritingIt() throws IOException {
        PayloadJson<Named> named = json(null, false, Named.class);

        assertThat(named.write(new Named("A"))).isEqualTo(bytes("{'orderId':'A'}"));
        assertThat(named.read(bytes("{'orderId':'A'}"))).isEqualTo(new Named("A"));
        assertThat(named.read(bytes("{'order-id':'A'}"))).isEqualTo(new Named("A"));
    }

    @Test
    void usesBuildersOfJackson3WithTheirDefaults() throws IOException {
        Built built = new Built.Builder().isUrgent(true).build();
        PayloadJson<Built> json = json(null, false, Built.class);
        json.noteConsumer();

        assertThat(json.write(built)).isEqualTo(LIBRARY.writeValueAsBytes(built));
        assertThat(json.read(bytes("{'urgent':true}")))
                .usingRecursiveComparison()
                .isEqualTo(built);
        assertThat(json.read(bytes("{'page_count':4}")).getPageCount()).isEqualTo(4);
    }

    @Test
    void aDeserializerOfTheApplicationDoesNotAlterWhatTheLibraryWrote() throws IOException {
        PayloadJson<Price> prices = json(null, false, Price.class);
        Price needsTheMapper = new Price(5L, new Email("ada"));
        byte[] written = prices.write(needsTheMapper);

        assertThat(prices.read(prices.write(new Price(5L, null))).cents()).isEqualTo(5);
        assertThat(LIBRARY.readTree(written).get("cents").asInt()).isEqualTo(5);
        assertThatThrownBy(() -> prices.read(written)).isInstanceOf(IOException.class);
        prices.noteConsumer();
        assertThatThrownBy(() -> prices.write(needsTheMapper))
                .hasMessageContainingAll("Price.cents", "writeWithApplicationMapper");
    }

    @Test
    void namesAnObjectThatIsNoMapper() {
        assertThatThrownBy(() -> json("text", true, Named.class).write(new Named("A")))
                .hasMessageContaining("applicationMapper returned a java.lang.String");
    }
}
