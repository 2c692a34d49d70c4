/** The report of {@code kubectl redtier advise} as text. */
package io.redtier.kubectl.advice;
