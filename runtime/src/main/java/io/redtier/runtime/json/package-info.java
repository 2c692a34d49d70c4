/** JSON of the application's types. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.json;
