/** Reads files of Kubernetes manifests as kubectl does, and keeps the line of each field. */
package io.redtier.manifests.read;
