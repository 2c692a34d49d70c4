/** Keeps the sidecar within the memory limit of its container. */
package io.redtier.sidecar.memory;
