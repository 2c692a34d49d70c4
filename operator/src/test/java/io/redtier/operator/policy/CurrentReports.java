package io.redtier.operator.policy;

import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.Features;
import java.util.Map;

/** Creates reports with the features that an instance of this version supports. */
public final class CurrentReports {

    private CurrentReports() {}

    public static InstanceReport of(
            String instance,
            long generation,
            String revision,
            String error,
            Map<String, InstanceReport.CacheCounts> caches,
            Map<String, InstanceReport.LimitCounts> limits) {
        return new InstanceReport(
                instance,
                generation,
                revision,
                error,
                caches,
                limits,
                null,
                null,
                null,
                null,
                Features.SUPPORTED,
                null,
                null,
                null);
    }
}
