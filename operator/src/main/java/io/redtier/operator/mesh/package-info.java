/** The labels, annotations and ports with which the operator's pods join a service mesh, or stay out of one. */
package io.redtier.operator.mesh;
