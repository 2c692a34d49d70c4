package io.redtier.operator.status;

import java.util.List;
import java.util.regex.Pattern;

/** Finds the clauses of a message that tell the reader what to do. Pure. */
final class Remedies {

    private static final Pattern CLAUSE_END = Pattern.compile("(?<=[.;]) ");

    private static final String VERBS =
            "add|allow|apply|approve|ask|assign|bring|change|check|choose|close|configure|copy|correct"
                    + "|create|decompress|delete|disable|do not|edit|enable|expand|find|fix|follow|free|give|grant|increase|install|issue"
                    + "|keep|label|leave|let|lift|list|look|lower|make|move|name|open|pause|purge|put|raise|recreate|reduce|remove"
                    + "|rename|renew|repair|repeat|replace|resize|restart|restore|restrict|retry|revert|run|scale|see|set|shorten"
                    + "|shut|split|start|stop|store|try|uncordon|unset|update|upgrade|use|wait|write";

    /** An imperative at the start of a clause or after its introduction, or a shell command. */
    private static final Pattern INSTRUCTION = Pattern.compile(
            "(?:^|[,:] |\\()(?:(?:or|and|so|then|first|either|otherwise) )?(?:" + VERBS
                    + "):? |\\b(?:kubectl|helm|redis-cli) ",
            Pattern.CASE_INSENSITIVE);

    private Remedies() {}

    /** Returns each remedy once, without the punctuation at its end. */
    static List<String> in(String text) {
        return CLAUSE_END
                .splitAsStream(text)
                .filter(clause -> INSTRUCTION.matcher(clause).find())
                // Such a last resort loses data, and belongs in the details.
                .filter(clause -> !clause.startsWith("Only if "))
                .map(clause -> clause.replaceFirst("[.;]$", ""))
                .distinct()
                .toList();
    }
}
