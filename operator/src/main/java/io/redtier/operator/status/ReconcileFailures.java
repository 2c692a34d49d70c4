package io.redtier.operator.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.redtier.crds.conditions.EventReasons.OperatorEvent;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.apiclient.UnreadableFields;
import java.util.Optional;

/** Tells the owner of an object, with an Event, that the operator cannot read or reconcile it. Stateless. */
public final class ReconcileFailures {

    /** Fewer failures may be transient. */
    private static final int ATTEMPTS = 2;

    private ReconcileFailures() {}

    /** Returns whether the object exists and its whole spec is known. Completes a {@link Placeholder}. */
    public static <S, U, P extends CustomResource<S, U>> boolean isReadable(
            P object, Context<P> context, EventRecorder events) {
        if (!Placeholder.complete(object, context)) {
            return false;
        }
        Optional<String> problem = UnreadableFields.problem(object);
        problem.ifPresent(text -> events.record(object, OperatorEvent.RECONCILE_FAILED, text));
        return problem.isEmpty();
    }

    /** Reports an exception that has occurred repeatedly. */
    public static <P extends HasMetadata> ErrorStatusUpdateControl<P> report(
            P object, Context<P> context, Exception error, EventRecorder events) {
        if (context.getRetryInfo()
                .filter(retry -> retry.getAttemptCount() >= ATTEMPTS)
                .isPresent()) {
            Throwable cause = error instanceof OperatorException && error.getCause() != null ? error.getCause() : error;
            events.record(
                    object,
                    OperatorEvent.RECONCILE_FAILED,
                    UnreadableFields.problem(object)
                            .orElse("reconciliation failed and will be retried: " + Brief.quote(cause.getMessage())));
        }
        return ErrorStatusUpdateControl.defaultErrorProcessing();
    }
}
