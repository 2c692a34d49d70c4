package io.redtier.operator.webhook;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redtier.compiler.injection.InjectedPod;

/**
 * The result of looking up the owner of a pod's Job. Immutable.
 *
 * @param cronJob the CronJob whose policies the pod gets; null if there is none
 * @param problem why the owner is unknown; null if it is known
 */
public record JobOwner(String cronJob, String problem) {

    static final JobOwner NONE = new JobOwner(null, null);

    /** Returns the pod with the annotation that names its CronJob. A failed lookup keeps the result of an earlier review. */
    Pod mark(Pod pod) {
        if (problem != null) {
            return pod;
        }
        var metadata = new PodBuilder(pod).editMetadata().removeFromAnnotations(InjectedPod.CRON_JOB_ANNOTATION);
        if (cronJob != null) {
            metadata.addToAnnotations(InjectedPod.CRON_JOB_ANNOTATION, cronJob);
        }
        return metadata.endMetadata().build();
    }
}
