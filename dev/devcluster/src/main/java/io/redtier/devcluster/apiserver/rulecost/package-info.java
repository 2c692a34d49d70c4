/** Estimates the cost of the CEL rules of a CRD, as an API server does before it accepts the CRD. */
package io.redtier.devcluster.apiserver.rulecost;
