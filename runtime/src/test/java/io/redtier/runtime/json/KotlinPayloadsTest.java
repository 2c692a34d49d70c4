package io.redtier.runtime.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses the classes of src/test/resources/kotlin/Payloads.kt. */
class KotlinPayloadsTest {
    private static final URLClassLoader KOTLIN = new URLClassLoader(
            new URL[] {KotlinPayloadsTest.class.getResource("/kotlin/payloads.jar")},
            KotlinPayloadsTest.class.getClassLoader());
    /** The mapper of 1.2.0. */
    private static final ObjectMapper LIBRARY =
            JsonMapper.builder().findAndAddModules().build();
    /** Has no Kotlin module to fall back on. */
    private static final PayloadFormat ALONE = PayloadFormat.of(LIBRARY, false, () -> LIBRARY, false);

    private static PayloadJson<Object> json(PayloadFormat format, Class<?> type) {
        PayloadJson<Object> json = new PayloadJson<>("queue", format, LIBRARY.constructType(type), loss -> {});
        json.noteConsumer();
        return json;
    }

    private static Object read(String type, String stored) throws Exception {
        return json(ALONE, KOTLIN.loadClass("payloads." + type)).read(stored.getBytes(UTF_8));
    }

    static List<?> samples() throws ReflectiveOperationException {
        return (List<?>)
                KOTLIN.loadClass("payloads.PayloadsKt").getMethod("samples").invoke(null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Print | {"orderId":"A"} | Print(orderId=A, copies=1, isUrgent=true, tray=upper)
            Print | {"orderId":"A","urgent":false,"tray":null} | Print(orderId=A, copies=1, isUrgent=false, tray=null)
            Batch | {"prints":[{"orderId":"A"}]} | Batch(prints=[Print(orderId=A, copies=1, isUrgent=true, tray=upper)], label=of 1)
            Charge | {"orderId":"A"} | Charge(orderId=OrderId(value=A), total=Cents(amount=5), previous=null, note=Note(text=new))
            Charge | {"orderId":"A","previous":"B","note":null} | Charge(orderId=OrderId(value=A), total=Cents(amount=5), previous=OrderId(value=B), note=Note(text=null))
            AllDefaults | {"first":4} | AllDefaults(first=4, second=5)
            Hidden | {"id$payloads":"A"} | Hidden(id=A, copies=1)
            Made | {"id":"A"} | Made(id=A, copies=3)
            Command | {"@type":"Ship","id":"A"} | Ship(id=OrderId(value=A), express=true)
            """)
    void missingPropertiesGetTheirDefaults(String type, String stored, String expected) throws Exception {
        assertThat(read(type, stored)).hasToString(expected);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void writesAndReadsTheJsonOfEarlierVersions(Object value) throws IOException {
        PayloadJson<Object> json = json(ALONE, value.getClass());
        byte[] earlier = LIBRARY.writeValueAsBytes(value);

        assertThat(json.read(earlier)).isEqualTo(value).hasToString(value.toString());
        assertThat(json.write(value)).isEqualTo(earlier);
    }

    @Test
    void anOmittedNullStaysNullInAnyNotation() throws Exception {
        assertThat(read("Sparse", "{ \"id\": \"A\" }")).hasToString("Sparse(id=A, tray=null)");
    }

    @Test
    void aMissingValueClassWithoutADefaultIsUnreadable() {
        assertThatThrownBy(() -> read("Charge", "{}")).isInstanceOf(IOException.class);
    }

    @Test
    void doesNotDropUnknownPropertiesOrFractions() {
        assertThatThrownBy(() -> read("Print", "{\"orderId\":\"A\",\"color\":true}"))
                .hasMessageContaining("Print.color");
        assertThatThrownBy(() -> read("Print", "{\"orderId\":\"A\",\"copies\":1.5}"))
                .hasMessageContaining("Print.copies");
        assertThatThrownBy(() -> read("OrderId", "{\"value\":\"A\",\"shop\":1}"))
                .hasMessageContaining("OrderId.shop");
    }

    @Test
    void writesValueClassesWithTheKotlinModuleAfterTheOptIn() throws Exception {
        Object boxed = samples().get(2);
        byte[] written = json(PayloadFormat.of(LIBRARY, false, () -> null, true), boxed.getClass())
                .write(boxed);

        assertThat(written).asString(UTF_8).startsWith("{\"ids\":[\"A\"],\"tip\":1,\"prices\":{\"B\":2}}");
        assertThat(json(PayloadFormat.of(LIBRARY, false, () -> null, false), boxed.getClass())
                        .read(written))
                .isEqualTo(boxed);
    }
}
