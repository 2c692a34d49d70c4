package io.redtier.sidecar.delivery;

import io.redtier.runtime.queue.JobMemory;
import io.redtier.runtime.trace.Tracing;

/** What the deliveries of all queues to the pod's app share. */
record AppEndpoint(AppClient client, AppState state, DeliveryTimeouts timeouts, JobMemory memory, Tracing tracing) {}
