/** Decides which policies are accepted, and merges them into documents. No I/O. */
package io.redtier.compiler.rules;
