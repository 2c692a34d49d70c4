package io.redtier.benchmarks.figures;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * One measured figure.
 *
 * @param name what was measured
 * @param value in {@code unit}
 * @param goal in {@code unit}; null: it is only reported
 * @param atLeast whether the goal is the least that is good, not the most
 */
public record Figure(String name, double value, String unit, Double goal, boolean atLeast) {
    /** One whose goal is the most that is good. */
    public Figure(String name, double value, String unit, double goal) {
        this(name, value, unit, goal, false);
    }

    /** One without a goal. */
    public static Figure reported(String name, double value, String unit) {
        return new Figure(name, value, unit, null, false);
    }

    /** Whether the goal is reached; null where there is none. */
    public Boolean met() {
        if (goal == null) {
            return null;
        }
        return atLeast ? value >= goal : value <= goal;
    }

    /** One line for people. */
    public String text() {
        String line = "  %-56s %8s %-4s".formatted(name, number(value), unit);
        return goal == null
                ? line.stripTrailing()
                : line
                        + " goal: %6s %-4s %s"
                                .formatted((atLeast ? ">= " : "") + number(goal), unit, met() ? "met" : "NOT MET");
    }

    /** Returns the value and the goal as a cell of a Markdown table. A value in bold misses its goal. */
    public String cell() {
        return measured() + (goal == null ? "" : " (goal " + (atLeast ? "≥" : "≤") + number(goal) + ")");
    }

    private String measured() {
        String amount = amount(value);
        return goal == null || met() ? amount : "**" + amount + "**";
    }

    private String amount(double number) {
        return (number(number) + " " + unit).strip();
    }

    private static String number(double value) {
        return value == Math.rint(value) ? Long.toString((long) value) : String.format(Locale.ROOT, "%.2f", value);
    }

    /** Writes them as a list of {@code {name, value, unit, goal, atLeast, met}}; goal and met are null where there is none. */
    public static void write(List<Figure> figures, Path json) throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        ArrayNode list = mapper.createArrayNode();
        figures.forEach(figure -> list.addObject()
                .put("name", figure.name())
                .put("value", figure.value())
                .put("unit", figure.unit())
                .put("goal", figure.goal())
                .put("atLeast", figure.atLeast())
                .put("met", figure.met()));
        mapper.writerWithDefaultPrettyPrinter().writeValue(json.toFile(), list);
    }
}
