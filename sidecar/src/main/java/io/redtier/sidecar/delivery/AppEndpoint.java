package io.redtier.sidecar.delivery;

import io.redtier.runtime.queue.JobMemory;
import io.redtier.runtime.trace.Tracing;
import java.util.concurrent.Executor;

/**
 * What the deliveries of all queues to the pod's app share.
 *
 * @param blocking runs what the event loop must not wait for: checks of the app's port
 */
record AppEndpoint(
        AppClient client, AppState state, WaitingJobs waiting, JobMemory memory, Tracing tracing, Executor blocking) {}
