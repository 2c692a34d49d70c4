package io.redtier.operator.rediscluster.scripts;

import java.util.Objects;
import java.util.StringJoiner;

/** Shell assignments, in which a boolean is yes or no, and null is empty. Mutable. */
final class Variables {

    private final StringJoiner text = new StringJoiner(" ");

    Variables with(String name, boolean value) {
        return with(name, value ? "yes" : "no");
    }

    Variables with(String name, Object value) {
        text.add(name + "='" + Objects.toString(value, "") + "'");
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
