/** Compares Redtier with its peers on loopback and across a simulated network. */
package io.redtier.benchmarks.network;
