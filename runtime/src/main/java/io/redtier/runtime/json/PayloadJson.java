package io.redtier.runtime.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes and reads the jobs or write-behind changes of one type. Redis holds their only copy, so a value whose JSON would
 * lack data is rejected. Mappers of other formats are not checked. Thread-safe.
 */
public final class PayloadJson<T> {
    private final String owner;
    private final PayloadFormat format;
    private final JavaType type;
    private final Consumer<String> allowedLosses;
    private final JsonBinding library;
    private final PayloadReader reader;
    private final boolean isJson;
    private final boolean checked;
    private volatile boolean consumedHere;

    /**
     * @param owner         begins each message, such as {@code queue "mail"}
     * @param allowedLosses is told what a value has lost, if the format allows losses
     */
    public PayloadJson(String owner, PayloadFormat format, JavaType type, Consumer<String> allowedLosses) {
        this.owner = owner;
        this.format = format;
        this.type = type;
        this.allowedLosses = allowedLosses;
        this.library = new Jackson2Binding(format.mapper(), type, format.allowsLoss());
        this.reader = new PayloadReader(format, type, library);
        this.isJson = Jackson2Binding.isJson(format.mapper());
        this.checked = format.applicationWrites()
                || JsonShape.of(type)
                        .filter(shape -> shape.fidelity() == JsonShape.Fidelity.EXACT)
                        .isEmpty();
    }

    /** Notes that this process reads what it writes, so that it must not write a value that it cannot read. */
    public void noteConsumer() {
        consumedHere = true;
    }

    /** Notes a worker that reads what this process writes for the same owner, until the returned action runs. */
    public Runnable noteWorker() {
        PayloadJson<T> worker = new PayloadJson<>(owner, format, type, allowedLosses);
        format.workers().add(worker);
        return () -> format.workers().remove(worker);
    }

    /**
     * Returns the JSON of a value. Dates become ISO 8601 strings if the mapper's own format would lose data.
     *
     * @throws IllegalArgumentException if the value cannot be written, or would lose data
     */
    public byte[] write(T value) {
        if (RawValues.isRaw(type)) {
            return RawValues.write(value);
        }
        try {
            byte[] usual = serialize(value, false);
            if (!isJson || value == null || loss(value, usual).isEmpty()) {
                return usual;
            }
            byte[] withZones = serialize(value, true);
            Optional<String> loss = loss(value, withZones);
            if (loss.isEmpty()) {
                return withZones;
            }
            if (canOptIn()) {
                for (byte[] json : List.of(usual, withZones)) {
                    byte[] marked = PayloadMarker.LIBRARY.appendTo(json);
                    if (loss(value, marked).isEmpty()) {
                        return marked;
                    }
                }
            }
            String problem = value.getClass().getName() + loss.get();
            if (!format.allowsLoss()) {
                throw new IllegalArgumentException(
                        owner + " rejects a value that would lose data as JSON: " + problem + optIn()
                                + ". To accept the loss, set allowLossyPayloads(true) or REDTIER_ALLOW_LOSSY_PAYLOADS=true");
            }
            allowedLosses.accept(problem);
            return usual;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    owner + " cannot serialize a value of this type as JSON: " + e.getMessage() + optIn(), e);
        }
    }

    private byte[] serialize(T value, boolean zones) throws IOException {
        return format.applicationWrites()
                ? PayloadMarker.APPLICATION.appendTo(
                        format.application().bind(type, true).write(value, zones))
                : library.write(value, zones);
    }

    private boolean canOptIn() {
        return format.application() != null && !format.applicationWrites();
    }

    private String optIn() {
        return canOptIn()
                ? ". If the type needs the application's JSON mapper, set writeWithApplicationMapper(true) or"
                        + " redtier.payloads.write-with-application-mapper=true"
                : "";
    }

    private Optional<String> loss(T value, byte[] written) throws IOException {
        if (!checked) {
            return unreadableForWorkers(written, true);
        }
        Optional<String> loss;
        boolean readable = false;
        try {
            Object copy = reader.read(written);
            loss = DataLoss.find(format.mapper(), value, copy, format.applicationWrites());
            readable = true;
        } catch (JsonProcessingException e) {
            loss = format.applicationWrites() ? Optional.empty() : lostSubclass(value, written);
            if (loss.isEmpty() && consumedHere && !(e.getCause() instanceof OutOfMemoryError)) {
                loss = Optional.of(unreadable(e));
            }
            if (loss.isEmpty() && !format.applicationWrites()) {
                // The consumer may have another class for this JSON.
                loss = DataLoss.find(format.mapper(), value, DataLoss.parse(written), false);
            }
        }
        return loss.isPresent() ? loss : unreadableForWorkers(written, readable);
    }

    /**
     * Returns the problem if this process has workers for the payload, and none of them can read it. Strings, maps and
     * trees are exempt, because they often carry the JSON of another producer.
     *
     * @param readable whether this type is known to read the JSON
     */
    private Optional<String> unreadableForWorkers(byte[] written, boolean readable) throws IOException {
        String problem = null;
        for (PayloadJson<?> worker : format.workers()) {
            if (!worker.owner.equals(owner)) {
                continue;
            }
            boolean sameType = worker.type.equals(type);
            if (sameType ? readable : TypeStructure.isPlain(type)) {
                return Optional.empty();
            }
            try {
                Object unused = worker.decode(written);
                return Optional.empty();
            } catch (JsonProcessingException e) {
                if (e.getCause() instanceof OutOfMemoryError) {
                    return Optional.empty();
                }
                problem = sameType
                        ? unreadable(e)
                        : " cannot be read by this process's workers as " + worker.type.toCanonical() + path(e)
                                + "; add the job with the workers' type, or use another queue";
            }
        }
        return Optional.ofNullable(problem);
    }

    private static String unreadable(JsonProcessingException failure) {
        return path(failure) + " cannot be read back (" + failure.getClass().getSimpleName()
                + "); use a record, or add @JsonCreator to a class and @JsonTypeInfo to an abstract type";
    }

    /** The properties of a subclass make JSON unreadable for the declared class. */
    private Optional<String> lostSubclass(T value, byte[] written) throws IOException {
        try {
            return DataLoss.findSubclass(format.mapper(), value, library.read(written, true));
        } catch (JsonProcessingException unreadableForAnotherReason) {
            return Optional.empty();
        }
    }

    /**
     * Returns the value of stored JSON; null for JSON null.
     *
     * @throws IOException if the JSON does not fit the type, for example because it has a property that the type lacks
     */
    public T read(byte[] stored) throws IOException {
        try {
            return decode(stored);
        } catch (JsonProcessingException e) {
            if (e.getCause() instanceof OutOfMemoryError shortage) {
                // It says nothing about the JSON.
                throw shortage;
            }
            // Jackson's message would quote the value.
            throw new IOException("the stored value is not valid JSON for " + type.toCanonical() + path(e) + " ("
                    + e.getClass().getSimpleName() + ")");
        }
    }

    /**
     * As {@link #read}, but skips properties that the type lacks. Only for callers that leave the stored JSON in place.
     *
     * @throws IOException if a property of the type is missing or has another type
     */
    public T readKnownProperties(byte[] stored) throws IOException {
        try {
            return read(stored);
        } catch (IOException unreadable) {
            return cast(reader.readComplete(stored, true).orElseThrow(() -> unreadable));
        }
    }

    /**
     * As {@link #read}, and fails if the JSON lacks a property of the type.
     *
     * @param usual reads what the library's mapper can read on its own
     */
    public T readComplete(byte[] stored, WholeJson<T> usual) throws IOException {
        if (format.application() != null && PayloadMarker.APPLICATION.isOn(stored) && !RawValues.isRaw(type)) {
            Optional<Object> value = reader.readComplete(stored, false);
            if (value.isEmpty() && read(stored) != null) {
                throw new IOException("the stored value lacks a property of " + type.toCanonical());
            }
            return cast(value.orElse(null));
        }
        try {
            return usual.read(stored);
        } catch (IOException unreadable) {
            return cast(reader.readComplete(stored, false).orElseThrow(() -> unreadable));
        }
    }

    private T decode(byte[] stored) throws IOException {
        return RawValues.isRaw(type) ? RawValues.read(stored) : cast(reader.read(stored));
    }

    @SuppressWarnings("unchecked") // The reader has this type.
    private T cast(Object value) {
        return (T) value;
    }

    private static String path(JsonProcessingException failure) {
        String path = failure instanceof JsonMappingException mapping ? JsonFailures.path(mapping) : "";
        return failure instanceof InvalidDefinitionException definition && definition.getType() != null
                ? path + " (" + definition.getType().getRawClass().getName() + ")"
                : path;
    }
}
