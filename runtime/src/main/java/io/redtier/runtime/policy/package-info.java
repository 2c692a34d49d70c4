/** The policy document in force and its sources. Internal; no API for applications. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.policy;
