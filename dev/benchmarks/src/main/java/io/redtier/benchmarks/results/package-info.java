/** The stored results of the benchmarks, and the tables of the manual that are generated from them. */
package io.redtier.benchmarks.results;
