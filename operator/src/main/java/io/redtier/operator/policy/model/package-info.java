/** Values and pure functions that several policy packages share. Nothing here does I/O. */
package io.redtier.operator.policy.model;
