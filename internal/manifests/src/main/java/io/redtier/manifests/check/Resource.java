package io.redtier.manifests.check;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.manifests.read.Manifest;

/**
 * One of Redtier's resources that the API server would accept.
 *
 * @param stored as the operator would read it, with its namespace and defaults
 */
record Resource(Manifest manifest, HasMetadata stored) {}
