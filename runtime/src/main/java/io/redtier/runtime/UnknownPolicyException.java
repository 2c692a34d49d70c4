package io.redtier.runtime;

import java.util.Collection;
import java.util.TreeSet;

/** Thrown for a cache, lock, queue or limit that the policy document does not contain (any more). */
public final class UnknownPolicyException extends RuntimeException {
    /**
     * @param kind  {@code cache}, {@code lock}, {@code queue} or {@code limit}
     * @param name  the name asked for
     * @param known the names there are
     */
    public UnknownPolicyException(String kind, String name, Collection<String> known) {
        super("the policy document has no " + kind + " \"" + name + "\"; "
                + (known.isEmpty()
                        ? "none are defined, so check that a policy for this workload is applied and accepted"
                        : "it defines " + new TreeSet<>(known)));
    }
}
