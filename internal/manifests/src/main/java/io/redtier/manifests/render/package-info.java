/** Turns checked manifests into the policy document of one workload, for a run without Kubernetes. */
package io.redtier.manifests.render;
