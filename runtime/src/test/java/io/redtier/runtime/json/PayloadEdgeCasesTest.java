package io.redtier.runtime.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

class PayloadEdgeCasesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    static class Line {
        public int number;
    }

    @SuppressWarnings("NonApiType") // The declared class decides the order of the copy.
    record Lines(HashSet<Line> lines) {}

    static class Page extends ArrayList<String> {
        private static final long serialVersionUID = 1L;
        public int total;
    }

    record Result(Page page) {}

    record Failure(Exception cause) {}

    record Price(long amount) {}

    private static <T> PayloadJson<T> payloads(Class<T> type, boolean allowsLoss) {
        return new PayloadJson<>("queue", PayloadFormat.of(JSON, allowsLoss), JSON.constructType(type), loss -> {});
    }

    @Test
    void aHashSetOfElementsWithoutHashCodeIsAccepted() throws IOException {
        Lines order = new Lines(new HashSet<>());
        for (int i = 0; i < 20; i++) {
            Line line = new Line();
            line.number = i;
            order.lines().add(line);
        }
        PayloadJson<Lines> payloads = payloads(Lines.class, false);
        assertThat(payloads.read(payloads.write(order)).lines()).hasSize(20);
    }

    @Test
    void aPropertyOfACollectionIsNotDropped() {
        Page page = new Page();
        page.add("lamp");
        assertThat(payloads(Result.class, false).write(new Result(page))).isNotEmpty();

        page.total = 99;
        assertThatThrownBy(() -> payloads(Result.class, false).write(new Result(page)))
                .hasMessageContaining("Result.page.total is not written");
    }

    @Test
    void theClassOfAnExceptionIsNotDropped() {
        assertThatThrownBy(() -> payloads(Failure.class, false).write(new Failure(new FileNotFoundException("a"))))
                .hasMessageContaining("Failure.cause changes");
    }

    @Test
    void aFractionIsUnreadableForAnIntegerProperty() throws IOException {
        byte[] fraction = "{\"amount\":12.75}".getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> payloads(Price.class, false).read(fraction)).hasMessageContaining("Price.amount");
        assertThat(payloads(Price.class, true).read(fraction)).isEqualTo(new Price(12));
        assertThat(payloads(Price.class, false).read("{\"amount\":12.00}".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new Price(12));
    }
}
