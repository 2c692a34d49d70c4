package io.redtier.sidecar.cache;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.redtier.runtime.invalidation.VersionMarker.Role;
import io.redtier.sidecar.cache.ResponseCacheEntry.PathVersion;
import io.redtier.sidecar.cache.ResponseCacheEntry.VaryPointer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

/** Reads and writes entries of response caches in the format that all versions of the sidecar share. */
final class ResponseCacheCodec {
    private static final byte[] NO_BODY = {};

    private ResponseCacheCodec() {}

    /**
     * What is stored: names and order of the components stay.
     *
     * @param status 0: not a response
     * @param vary   null: the version of a path
     * @param mark   the version of a path, or that under which a response was requested
     */
    record Format(
            int status,
            List<String> headers,
            @JsonDeserialize(using = BodyDecoder.class) byte[] body,
            long born,
            ResponseCacheControl life,
            List<String> vary,
            String mark) {}

    /**
     * A version that a load has created, which is read as a {@link Format} with default values. Every cached path has such a
     * version, so its size lowers the hit rate of a full cache. Invalidations keep the form that every sidecar writes.
     */
    record InitialVersion(String mark) {}

    static final class Encoder extends StdConverter<ResponseCacheEntry, Object> {
        @Override
        public Object convert(ResponseCacheEntry entry) {
            if (entry instanceof PathVersion version && version.role() == Role.INITIAL) {
                return new InitialVersion(version.id());
            }
            if (entry instanceof CachedResponse response) {
                return new Format(
                        response.status(),
                        response.headers(),
                        response.body(),
                        response.born(),
                        response.cacheControl(),
                        response.vary(),
                        response.pathVersion());
            }
            return entry instanceof VaryPointer pointer
                    ? new Format(0, List.of(), NO_BODY, 0, null, pointer.vary(), "")
                    : new Format(0, List.of(), NO_BODY, 0, null, null, ((PathVersion) entry).id());
        }
    }

    /** Copies a body once. Jackson's own way collects a large one in blocks first. */
    static final class BodyDecoder extends JsonDeserializer<byte[]> {
        @Override
        public byte[] deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            Body body = new Body();
            parser.readBinaryValue(body);
            return body.bytes();
        }
    }

    private static final class Body extends ByteArrayOutputStream {
        byte[] bytes() {
            return count == buf.length ? buf : toByteArray();
        }
    }

    static final class Decoder extends StdConverter<Format, ResponseCacheEntry> {
        @Override
        public ResponseCacheEntry convert(Format stored) {
            if (stored.status != 0) {
                return new CachedResponse(
                        stored.status, stored.headers, stored.body, stored.born, stored.life, stored.vary, stored.mark);
            }
            return stored.vary == null ? new PathVersion(stored.mark) : new VaryPointer(stored.vary);
        }
    }
}
