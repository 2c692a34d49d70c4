/** {@code ./redtier bench features}: the cost of each feature through each interface, beside a peer. */
@NullMarked
package io.redtier.benchmarks.features;

import org.jspecify.annotations.NullMarked;
