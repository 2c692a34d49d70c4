package io.redtier.crds;

import java.util.List;
import java.util.stream.Collectors;

/** The Markdown that the API reference needs. */
final class Markdown {

    private Markdown() {}

    static String code(String text) {
        return "`" + text + "`";
    }

    static String codes(List<String> texts) {
        return texts.stream().map(Markdown::code).collect(Collectors.joining(", "));
    }

    /** Escapes the characters that Markdown would read as markup. */
    static String prose(String text) {
        return text.replaceAll("[*<~\\[]", "\\\\$0");
    }

    static String row(String... cells) {
        StringBuilder row = new StringBuilder("|");
        for (String cell : cells) {
            row.append(' ').append(cell.replace("|", "\\|")).append(" |");
        }
        return row + "\n";
    }
}
