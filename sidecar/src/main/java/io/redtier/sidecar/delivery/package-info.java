/** Delivers the jobs of queues to the pod's app by HTTP. */
package io.redtier.sidecar.delivery;
