package io.redtier.kubectl.cli;

import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;

/** Interprets the options of {@code redis-cli}. Pure. */
public final class CliArguments {
    private static final Pattern FLAG = Pattern.compile("-[23ce]|--(raw|no-raw|csv|json|quoted-(json|input)|verbose)");
    private static final Pattern WITH_VALUE = Pattern.compile("-[dDinrt]|--(pattern|quoted-pattern|count|top|cursor)");

    /** Options that take the place of a command. */
    private static final Pattern MODE = Pattern.compile("--(scan|stat|(big|mem|hot)keys|keystats|latency(-.+)?|rdb)");

    private CliArguments() {}

    /** Returns whether the client may read its standard input, as in a session, with -x or with an unknown option. */
    public static boolean mayReadInput(List<String> arguments) {
        boolean hasMode = false;
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String argument = rest.next();
            if (!argument.startsWith("-")) {
                return false;
            }
            if (MODE.matcher(argument).matches()) {
                hasMode = true;
            } else if (WITH_VALUE.matcher(argument).matches() && rest.hasNext()) {
                rest.next();
            } else if (!FLAG.matcher(argument).matches()) {
                return true;
            }
        }
        return !hasMode;
    }
}
