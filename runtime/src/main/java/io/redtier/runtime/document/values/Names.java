package io.redtier.runtime.document.values;

import java.util.regex.Pattern;

/** The syntax of names in a policy document. */
public final class Names {
    /** The name of a cache, a lock, a queue or a limit. */
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    private Names() {}
}
