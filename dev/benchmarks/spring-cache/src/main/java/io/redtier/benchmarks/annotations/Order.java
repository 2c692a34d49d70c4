package io.redtier.benchmarks.annotations;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** An entity graph with back references, about 5 KB in Java serialization. */
final class Order implements Serializable {
    private static final int LINES = 40;

    final String id;
    final Instant placed = Instant.parse("2026-01-01T00:00:00Z");
    final List<Line> lines = new ArrayList<>();

    Order(String id) {
        this.id = id;
        for (int i = 0; i < LINES; i++) {
            lines.add(new Line(this, i));
        }
    }

    static final class Line implements Serializable {
        final Order order;
        final Long id;
        final String product;
        final int quantity;
        final BigDecimal price;

        Line(Order order, int number) {
            this.order = order;
            this.id = 1_000L + number;
            this.product = "desk lamp, model " + number;
            this.quantity = 1 + number % 3;
            this.price = BigDecimal.valueOf(1_999 + number, 2);
        }
    }
}
