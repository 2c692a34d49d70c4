/** Kubernetes admission of pods: fits resources to LimitRanges and ResourceQuotas, and predicts and reports rejections. */
package io.redtier.operator.admission;
