/** The warnings about a policy that need no running workload. No I/O. */
package io.redtier.compiler.warnings;
