package io.redtier.crds.rediscluster;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The sentence that offers an approval in a message. Its form is fixed, because the plugin parses it. Only the pod
 * scripts offer an approval without a {@link PendingApproval}. Immutable.
 *
 * @param allows the step, such as "make shop-1 the primary"
 */
public record ApprovalSentence(String id, String allows) {

    /** The annotation of a RedisCluster that holds the ID of the approved step. */
    public static final String ANNOTATION = "redtier.io/approve";

    private static final Pattern FORM =
            Pattern.compile("\\bTo ((?:(?!\\bTo ).)*?): kubectl annotate \\S+ \\S+ -n \\S+ --overwrite "
                    + Pattern.quote(ANNOTATION) + "=([0-9a-z-]+)");

    /** Returns the sentence, without a final period. */
    public String format(RedisCluster cluster) {
        return "To " + allows + ": kubectl annotate rdc "
                + cluster.getMetadata().getName() + " -n "
                + cluster.getMetadata().getNamespace() + " --overwrite " + ANNOTATION + "=" + id;
    }

    /** Returns the approvals that a message offers. */
    public static List<ApprovalSentence> findIn(String message) {
        return FORM.matcher(message)
                .results()
                .map(match -> new ApprovalSentence(match.group(2), match.group(1)))
                .toList();
    }

    /** Returns the message without these sentences. */
    public static String removeFrom(String message) {
        return FORM.matcher(message)
                .replaceAll("")
                .replaceAll("([.;])(\\s*[.;])+", "$1")
                .replaceAll("[.;\\s]+$", "");
    }
}
