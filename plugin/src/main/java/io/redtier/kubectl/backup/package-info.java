/** Describes backups, and builds the manifests that restore them. Pure. */
package io.redtier.kubectl.backup;
