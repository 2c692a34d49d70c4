package io.redtier.runtime;

import io.redtier.runtime.document.UnusableNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a {@link Redtier} at one moment.
 *
 * @param policyLoaded      whether there is a policy document
 * @param generation        the document's generation; 0 without a document
 * @param revision          the document's revision; empty without a document
 * @param clusters          for each Redis cluster of the document, whether this instance can use all its primaries
 * @param lastDocumentError why the last document was rejected; empty if it was accepted
 * @param unusableNodes     the Redis nodes that this instance cannot use, including replicas that it would read from
 */
public record Health(
        boolean policyLoaded,
        long generation,
        String revision,
        Map<String, Boolean> clusters,
        Optional<String> lastDocumentError,
        List<UnusableNode> unusableNodes) {}
