/** Decides whether a copy has everything that its source has: every write, enough memory, and equal settings. No I/O. */
package io.redtier.operator.migration.audit;
