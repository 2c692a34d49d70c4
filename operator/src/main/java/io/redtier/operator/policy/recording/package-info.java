/** Requests recordings from the instances of a policy, and collects their events for {@code kubectl redtier advise}. */
package io.redtier.operator.policy.recording;
