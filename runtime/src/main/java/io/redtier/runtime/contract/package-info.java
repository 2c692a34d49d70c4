/** What the operator and the instances share besides the policy document: Redis keys, reports, signatures and address rules. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.contract;
