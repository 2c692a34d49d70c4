/** Replays recorded traffic with other TTLs and rates, and writes the report of {@code kubectl redtier advise}. Pure. */
package io.redtier.compiler.advice;
