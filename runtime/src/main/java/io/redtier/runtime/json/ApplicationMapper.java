package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The application's own mapper, of Jackson 2 or 3. It is looked up on first use, because its bean may depend on beans that
 * use Redtier. Thread-safe.
 */
final class ApplicationMapper {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationMapper.class);

    private final AtomicBoolean warned = new AtomicBoolean();
    private final Supplier<?> supplier;
    private final ObjectMapper library;
    private final boolean allowsLoss;
    private volatile Bindings bindings;

    /** Creates bindings that reject unknown properties, enum constants and subtypes, whatever the mapper's settings. */
    interface Bindings {
        /** Returns the binding of a type; without {@code naming}, it reads the property names of the library's JSON. */
        JsonBinding of(JavaType type, boolean naming);
    }

    /** @param library stands in if the application has neither a mapper nor Jackson 3 */
    ApplicationMapper(Supplier<?> supplier, ObjectMapper library, boolean allowsLoss) {
        this.supplier = supplier;
        this.library = library;
        this.allowsLoss = allowsLoss;
    }

    /** As {@link Bindings#of}. */
    JsonBinding bind(JavaType type, boolean naming) {
        // Without a lock: the supplier may wait for a framework's lock, whose holder may be adding a job.
        Bindings known = bindings;
        if (known == null) {
            try {
                known = lookUp();
            } catch (RuntimeException e) {
                if (warned.compareAndSet(false, true)) {
                    LOG.warn(
                            "the application's JSON mapper is unavailable, so payloads that need it are unreadable", e);
                }
                throw e;
            }
            bindings = known;
        }
        return known.of(type, naming);
    }

    private Bindings lookUp() {
        Object mapper = Objects.requireNonNullElseGet(supplier.get(), this::defaultMapper);
        Bindings found = mapper instanceof ObjectMapper jackson2
                ? Jackson2Binding.of(jackson2, allowsLoss)
                : ReadingMapper.HAS_JACKSON_3 ? Jackson3Binding.of(mapper, allowsLoss) : null;
        if (found == null) {
            throw new IllegalArgumentException(
                    "applicationMapper returned a " + mapper.getClass().getName()
                            + ", which is not a JSON mapper; return an ObjectMapper of Jackson 2 or 3 for JSON");
        }
        return found;
    }

    private Object defaultMapper() {
        try {
            return ReadingMapper.HAS_JACKSON_3 ? Jackson3Binding.defaultMapper() : library;
        } catch (LinkageError | ServiceConfigurationError unusedDependencyWithConflicts) {
            return library;
        }
    }
}
