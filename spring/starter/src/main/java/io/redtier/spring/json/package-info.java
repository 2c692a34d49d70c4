/** Connects the application's JSON mapper to the library. */
@ApiStatus.Internal
package io.redtier.spring.json;

import org.jetbrains.annotations.ApiStatus;
