/** What the operator and the instances exchange for a recording (dev/stored-formats.md). Internal, and free of I/O. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.recording.format;
