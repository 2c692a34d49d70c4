/** The Quarkus app of {@code ./redtier bench features}. */
@NullMarked
package io.redtier.benchmarks.quarkus;

import org.jspecify.annotations.NullMarked;
