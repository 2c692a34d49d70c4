package io.redtier.manifests.read;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/** Names the likely cause of a syntax error, where the parser names only a symptom. Pure. */
public final class SyntaxErrors {

    public static final String TEMPLATE =
            "this is an unrendered template; render it first, as in: helm template CHART | kubectl redtier check -f -";

    /** An action outside of quotes and comments. */
    private static final Pattern ACTION = Pattern.compile("(?md)^[^#\"'\\n]*?\\{\\{");

    private static final Pattern CONFLICT = Pattern.compile("(?md)^<<<<<<< ");
    private static final Pattern TAB = Pattern.compile("^[ -]*\t");
    private static final Pattern SPECIAL_SPACE = Pattern.compile("[\\p{Zs}&&[^ ]]");

    private SyntaxErrors() {}

    static SyntaxException of(YAMLException failure, Document document) {
        if (failure instanceof ReaderException unreadable) {
            return new SyntaxException(
                    document.lineAt(document.text().indexOf(unreadable.getCodePoint())),
                    String.format(
                            Locale.ROOT,
                            "the control character U+%04X is not allowed; remove it, and save the file as UTF-8",
                            unreadable.getCodePoint()));
        }
        if (!(failure instanceof MarkedYAMLException marked) || marked.getProblemMark() == null) {
            return new SyntaxException(document.firstLine(), "invalid YAML: " + failure.getMessage());
        }
        int line = document.firstLine() + marked.getProblemMark().getLine();
        if (TAB.matcher(document.line(line)).find() || marked.getProblem().contains("(TAB)")) {
            return new SyntaxException(line, "YAML does not allow a tab here; indent with spaces");
        }
        String context = marked.getContextMark() == null || marked.getContext() == null
                ? ""
                : " (" + marked.getContext() + " that starts in line "
                        + (document.firstLine() + marked.getContextMark().getLine()) + ")";
        return new SyntaxException(
                line, "invalid YAML: " + marked.getProblem() + context + "; check the indentation and the quotes");
    }

    /** Returns a more likely cause in the document than the given one, if there is one. */
    static SyntaxException rootCause(SyntaxException symptom, Document document) {
        Matcher conflict = CONFLICT.matcher(document.text());
        if (conflict.find()) {
            return new SyntaxException(
                    document.lineAt(conflict.start()), "this is a marker of a merge conflict; resolve the conflict");
        }
        // Later actions may be content, such as a template in a ConfigMap.
        Matcher action = ACTION.matcher(document.text());
        if (action.find() && document.lineAt(action.start()) <= symptom.line()) {
            return new SyntaxException(document.lineAt(action.start()), TEMPLATE);
        }
        if (document.line(symptom.line()).startsWith("```")) {
            return new SyntaxException(symptom.line(), "this is a code fence of Markdown; remove the line");
        }
        // After a colon, such a space turns the line into a text that continues in the next line.
        for (int line : List.of(symptom.line(), symptom.line() - 1)) {
            if (hasSpecialSpace(document.line(line))) {
                return new SyntaxException(line, "the line has a no-break space; replace it with a normal space");
            }
        }
        return symptom;
    }

    /** Returns whether the text has a space that YAML does not treat as one, as text from web pages often does. */
    public static boolean hasSpecialSpace(String text) {
        return SPECIAL_SPACE.matcher(text).find();
    }
}
