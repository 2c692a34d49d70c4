/** Hides credentials in text for statuses, Events, logs and reports. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.mask;
