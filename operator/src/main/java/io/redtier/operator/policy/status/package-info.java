/** Builds the status and warnings of policies, and records their Events and metrics. */
package io.redtier.operator.policy.status;
