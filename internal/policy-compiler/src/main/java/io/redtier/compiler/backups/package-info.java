/** What the operator records about a backup for the plugin. Pure. */
package io.redtier.compiler.backups;
