package io.redtier.operator.rediscluster.model;

import io.redtier.crds.conditions.Reason;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import java.util.List;

/** An error that keeps a spec from being applied until a person corrects it: the reason and the remedy. */
public record BlockingError(Reason reason, String message, List<ApprovalRequest> approvals) {

    /** Creates an error that no approval overrides. */
    public BlockingError(Reason reason, String message) {
        this(reason, message, List.of());
    }
}
