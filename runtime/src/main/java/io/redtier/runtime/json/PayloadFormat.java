package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Says how one {@code Redtier} serializes jobs and write-behind changes, and knows who reads them. Thread-safe. */
public final class PayloadFormat {
    private final ObjectMapper mapper;
    private final boolean allowsLoss;
    private final ObjectMapper readingMapper;
    private final ApplicationMapper application;
    private final boolean applicationWrites;
    private final List<PayloadJson<?>> workers = new CopyOnWriteArrayList<>();

    private PayloadFormat(
            ObjectMapper library, boolean allowsLoss, Supplier<?> application, boolean applicationWrites) {
        this.mapper = extend(library);
        this.allowsLoss = allowsLoss;
        this.readingMapper = application == null ? null : ReadingMapper.of(mapper);
        this.application = application == null ? null : new ApplicationMapper(application, mapper, allowsLoss);
        this.applicationWrites = applicationWrites;
    }

    /**
     * Returns the format in which one mapper writes and reads everything.
     *
     * @param allowsLoss whether a value is accepted although its JSON lacks some of its data
     */
    public static PayloadFormat of(ObjectMapper only, boolean allowsLoss) {
        return new PayloadFormat(only, allowsLoss, null, false);
    }

    /**
     * Returns the format that reads payloads as the application's own mapper would.
     *
     * @param application returns a mapper of Jackson 2 or 3, or null for the default
     * @param applicationWrites whether that mapper writes payloads, instead of the library's
     */
    public static PayloadFormat of(
            ObjectMapper library, boolean allowsLoss, Supplier<?> application, boolean applicationWrites) {
        return new PayloadFormat(library, allowsLoss, application, applicationWrites);
    }

    /** Returns the library's mapper. */
    public ObjectMapper mapper() {
        return mapper;
    }

    /** Returns the JSON of a job's result, which must not be null. */
    public byte[] writeResult(Object result) throws IOException {
        return applicationWrites
                ? application
                        .bind(mapper.constructType(result.getClass()), true)
                        .write(result, false)
                : mapper.writeValueAsBytes(result);
    }

    boolean allowsLoss() {
        return allowsLoss;
    }

    /** Returns the {@link ReadingMapper}; null if none is needed. */
    ObjectMapper readingMapper() {
        return readingMapper;
    }

    /** Returns null if one mapper writes and reads everything. */
    ApplicationMapper application() {
        return application;
    }

    boolean applicationWrites() {
        return applicationWrites;
    }

    /** Returns the readers of the running workers of all queues. */
    List<PayloadJson<?>> workers() {
        return workers;
    }

    /** Extends a copy of a mapper for sets, Jackson 3 trees and Kotlin properties. */
    @SuppressWarnings("ReferenceEquality") // A mapper that cannot be copied must not be changed.
    private static ObjectMapper extend(ObjectMapper original) {
        ObjectMapper copy = WholeJson.keepingOrder(original);
        if (copy != original) {
            AnnotationIntrospector names = original.getDeserializationConfig().getAnnotationIntrospector();
            copy.registerModule(new Jackson3Trees(original));
            copy.registerModule(new SimpleModule("redtier-getter-aliases") {
                @Override
                public void setupModule(SetupContext context) {
                    context.appendAnnotationIntrospector(new GetterAliases(names));
                }
            });
        }
        return copy;
    }
}
