/** The operator as a process beside an embedded Kubernetes, and what is measured of it with any kind of resource. */
package io.redtier.benchmarks.operator;
