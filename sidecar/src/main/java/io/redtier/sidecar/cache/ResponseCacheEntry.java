package io.redtier.sidecar.cache;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.redtier.runtime.Sized;
import io.redtier.runtime.invalidation.VersionMarker;
import java.util.List;
import java.util.UUID;

/** An entry of a response cache: a response, the {@code Vary} headers that its key depends on, or the version of a path. */
@JsonSerialize(converter = ResponseCacheCodec.Encoder.class)
@JsonDeserialize(converter = ResponseCacheCodec.Decoder.class)
public sealed interface ResponseCacheEntry extends Sized
        permits CachedResponse, ResponseCacheEntry.VaryPointer, ResponseCacheEntry.PathVersion {
    int OVERHEAD = 256;

    @Override
    default int bytes() {
        return OVERHEAD;
    }

    /**
     * Points from the key of a URL to those of its responses, which differ by request headers. Immutable.
     *
     * @param vary names of these headers, in lower case and sorted
     */
    record VaryPointer(List<String> vary) implements ResponseCacheEntry {}

    /**
     * The version of a path: responses that were requested under another one are outdated. Immutable.
     *
     * @param id unique
     */
    record PathVersion(String id) implements ResponseCacheEntry, VersionMarker<PathVersion> {
        /** The operator's {@code evict.lua} recognizes this prefix. */
        private static final String INITIAL_PREFIX = "initial-";

        private static final String OPTIONAL_PREFIX = "optional-";

        static PathVersion random(Role role) {
            return new PathVersion((role == Role.INITIAL ? INITIAL_PREFIX : OPTIONAL_PREFIX) + UUID.randomUUID());
        }

        @Override
        public PathVersion renewed() {
            return random(role());
        }

        @Override
        public Role role() {
            return id.startsWith(INITIAL_PREFIX) ? Role.INITIAL : Role.OPTIONAL;
        }
    }
}
