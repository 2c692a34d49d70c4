package io.redtier.operator.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Writes a status only to the object that was reconciled. A successor of the same name must not inherit it, because it could then
 * skip a backup or a restore. The API server ignores the UID in a patch of the status, so each write names a resourceVersion that
 * belongs to that UID. Stateless.
 */
public final class StatusPatch {
    private static final int ATTEMPTS = 5;

    private StatusPatch() {}

    /** Fills a new object with only the identity of {@code reconciled} and a status. */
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

    /** Writes the status of a reconciliation's result, and returns what remains for the SDK to do. */
    public static <R extends HasMetadata> UpdateControl<R> finish(UpdateControl<R> result, Context<R> context) {
        if (!result.isPatchStatus()) {
            return result;
        }
        write(result.getResource().orElseThrow(), context);
        UpdateControl<R> rest = UpdateControl.noUpdate();
        result.getScheduleDelay().ifPresent(rest::rescheduleAfter);
        return rest;
    }

    /**
     * Writes a patch from {@link #of}, even if the object has changed meanwhile.
     *
     * @return false if the object has been deleted or replaced
     */
    public static <R extends HasMetadata> boolean write(R patch, Context<R> context) {
        Supplier<R> read = () -> context.getClient().resource(patch).get();
        R current =
                context.getPrimaryCache().get(ResourceID.fromResource(patch)).orElseGet(read);
        for (int attempt = 1; isSameObject(current, patch); attempt++) {
            patch.getMetadata().setResourceVersion(current.getMetadata().getResourceVersion());
            try {
                context.resourceOperations().serverSideApplyPrimaryStatus(patch);
                return true;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            current = read.get();
        }
        return false;
    }

    private static boolean isSameObject(HasMetadata current, HasMetadata patch) {
        return current != null
                && Objects.equals(
                        current.getMetadata().getUid(), patch.getMetadata().getUid());
    }
}
