package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.cache.format.LabeledEntry.Form;
import io.redtier.runtime.graph.GraphInspection;
import io.redtier.runtime.graph.ObjectGraphs;
import io.redtier.runtime.json.NotWholeException;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.key.Digests;
import java.io.IOException;
import java.security.MessageDigest;

/**
 * Encodes and decodes the values of one cache for callers of one declared type. A value is JSON if it comes back whole from
 * JSON, and else a serialized object graph. Thread-safe.
 */
final class ObjectCodec {
    /** The fingerprint of a writer that declares no type. */
    private static final long ANY_TYPE = 0;

    private final String cache;
    private final JavaType declared;
    private final JsonType declaredJson;
    private final long declaredFingerprint;
    private final JsonTypes jsonTypes;
    private final ObjectGraphs graphs;
    private final EntrySigner signer;

    ObjectCodec(String cache, JavaType declared, JsonTypes jsonTypes, ObjectGraphs graphs, EntrySigner signer) {
        this.cache = cache;
        this.declared = declared;
        this.declaredJson = jsonTypes.of(declared);
        this.declaredFingerprint = declared.isJavaLangObject()
                ? ANY_TYPE
                : declaredJson == null ? Digests.fingerprint(declared.toCanonical()) : declaredJson.shape();
        this.jsonTypes = jsonTypes;
        this.graphs = graphs;
        this.signer = signer;
    }

    JavaType declared() {
        return declared;
    }

    /** @throws NotWholeException if the value would not come back as it is */
    LabeledEntry encode(CacheKey key, Object value) throws NotWholeException {
        long keyFingerprint = Digests.fingerprint(key.identity());
        Form jsonForm = key.isSimple() ? Form.JSON : Form.HIDDEN_JSON;
        if (value == null) {
            return LabeledEntry.absence(jsonForm, new Label(keyFingerprint, declaredFingerprint, 0).bytes());
        }
        JsonType type = GraphInspection.check(value) ? jsonTypeOf(value) : null;
        byte[] json = type == null ? null : jsonOrNull(type, value);
        if (json != null) {
            return bounded(value, jsonForm, new Label(keyFingerprint, type.shape(), type.name()), json);
        }
        EntrySigner.Key signing = signer.key();
        byte[] graph = graphs.write(value, signing != null);
        Label label = new Label(keyFingerprint, declaredFingerprint, 0);
        return bounded(
                value,
                Form.OBJECTS,
                signing == null ? label : label.withSignature(signing.sign(cache, label.unsigned(), graph)),
                graph);
    }

    private JsonType jsonTypeOf(Object value) {
        if (!declared.isJavaLangObject()) {
            return declaredJson;
        }
        return jsonTypes.of(value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
    }

    private static byte[] jsonOrNull(JsonType type, Object value) {
        try {
            return type.json().writeVerified(value);
        } catch (IOException | RuntimeException notWholeAsJson) {
            return null;
        }
    }

    private static LabeledEntry bounded(Object value, Form form, Label label, byte[] body) throws NotWholeException {
        if (body.length > LabeledEntry.MAX_BODY) {
            throw new NotWholeException(value.getClass(), "", "is larger than 64 MiB; cache smaller parts of it");
        }
        return new LabeledEntry(form, label.bytes(), body);
    }

    /**
     * Returns the value of an entry; null if it says that there is no such thing.
     *
     * @throws IOException if the entry is not this caller's: of another key or type, damaged, or not authentic
     */
    Object decode(CacheKey key, LabeledEntry entry) throws IOException {
        Label label = Label.read(entry.label());
        if (label == null) {
            return decodeUnlabeled(key, entry);
        }
        if (label.key() != Digests.fingerprint(key.identity())) {
            throw new IOException("the entry belongs to another key");
        }
        if (entry.isAbsence()) {
            boolean applies = label.shape() == declaredFingerprint
                    || label.shape() == ANY_TYPE
                    || declaredFingerprint == ANY_TYPE;
            require(applies, "the entry is an empty result of a method with another return type");
            return conforming(null);
        }
        if (entry.form() == Form.OBJECTS) {
            Object value = decodeGraph(label, entry.body());
            // The root is always checked: the label of an unsigned entry proves nothing.
            return label.shape() == declaredFingerprint
                            && declared.getRawClass().isInstance(value)
                    ? value
                    : conforming(value);
        }
        JsonType type = jsonTypes.find(label.shape(), label.name(), declaredJson);
        require(type != null, "the type of the entry is unknown or has changed");
        // The shape does not cover what annotations or a naming strategy make of the fields.
        Object value = type.isShapeComplete()
                ? type.json().readTrusted(entry.body())
                : type.json().read(entry.body());
        return type.type().equals(declared) ? value : conforming(value);
    }

    private Object decodeGraph(Label label, byte[] body) throws IOException {
        EntrySigner.Key signing = signer.key();
        require(
                signing == null
                        || MessageDigest.isEqual(signing.sign(cache, label.unsigned(), body), label.signature()),
                "the entry is not signed with this application's key");
        return graphs.read(body, signing != null);
    }

    /** The plain library, a client in another language or version 0.2.0 wrote it. */
    private Object decodeUnlabeled(CacheKey key, LabeledEntry entry) throws IOException {
        require(
                entry.form() == Form.JSON && key.isSimple() && declaredJson != null && declaredJson.trustsUnlabeled(),
                "the entry has no label, so its key or type could be ambiguous");
        return conforming(declaredJson.json().read(entry.body()));
    }

    private Object conforming(Object value) throws IOException {
        require(TypeConformance.conforms(value, declared), "the entry has another type");
        return value;
    }

    private static void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException(otherwise);
        }
    }
}
