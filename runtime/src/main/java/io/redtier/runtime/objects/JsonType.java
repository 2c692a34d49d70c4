package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.json.JsonShape;
import io.redtier.runtime.json.WholeJson;
import io.redtier.runtime.key.Digests;
import java.util.Optional;

/**
 * A type whose values are stored as JSON.
 *
 * @param shape           fingerprint of its structure, the same in applications that declare the same record
 * @param name            fingerprint of its full name, which tells apart two such records in one application
 * @param trustsUnlabeled whether JSON of this type cannot have lost data, whichever client wrote it
 * @param isShapeComplete whether the shape determines the JSON
 */
record JsonType(
        JavaType type, WholeJson<Object> json, long shape, int name, boolean trustsUnlabeled, boolean isShapeComplete) {
    static Optional<JsonType> of(JavaType type, ObjectMapper mapper) {
        return JsonShape.of(type)
                .map(shape -> new JsonType(
                        type,
                        new WholeJson<>(mapper, type),
                        Digests.fingerprint(shape.text()),
                        (int) Digests.fingerprint(type.toCanonical()),
                        shape.fidelity() != JsonShape.Fidelity.UNKNOWN,
                        shape.fidelity() != JsonShape.Fidelity.UNKNOWN && mapper.getPropertyNamingStrategy() == null));
    }
}
