/** Records a sample of an instance's cache and limit traffic, for {@code kubectl redtier advise}. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.recording;
