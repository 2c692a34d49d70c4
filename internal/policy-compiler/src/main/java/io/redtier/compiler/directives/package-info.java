/** The pure rules for {@code spec.config}, which the operator and the offline check share. */
package io.redtier.compiler.directives;
