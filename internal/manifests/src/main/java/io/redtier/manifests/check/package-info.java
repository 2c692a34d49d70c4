/** Finds what the API server and the operator would say about manifests, without a cluster. No I/O. */
package io.redtier.manifests.check;
