package io.redtier.operator.status;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;

/** Builds the object with which a reconciler applies a status. */
public final class StatusPatch {
    private StatusPatch() {}

    /**
     * Fills a new object with a status for {@code reconciled}. The UID keeps a successor of the same name from inheriting the
     * status, with which it could skip a backup or a restore. Without a resourceVersion, other changes cause no conflict.
     */
    public static <S, R extends CustomResource<?, S>> R of(R reconciled, R fresh, S status) {
        fresh.setMetadata(new ObjectMetaBuilder()
                .withNamespace(reconciled.getMetadata().getNamespace())
                .withName(reconciled.getMetadata().getName())
                .withUid(reconciled.getMetadata().getUid())
                .build());
        fresh.setSpec(null);
        fresh.setStatus(status);
        return fresh;
    }
}
