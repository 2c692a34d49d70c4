package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;

/**
 * Says how jobs and write-behind changes are serialized.
 *
 * @param allowsLoss whether a value is accepted although its JSON lacks some of its data
 */
public record PayloadFormat(ObjectMapper mapper, boolean allowsLoss) {
    /** Extends a copy of the application's mapper for sets, Jackson 3 trees and Kotlin properties. */
    @SuppressWarnings("ReferenceEquality") // A mapper that cannot be copied must not be changed.
    public static PayloadFormat of(ObjectMapper application, boolean allowsLoss) {
        ObjectMapper copy = WholeJson.keepingOrder(application);
        if (copy != application) {
            AnnotationIntrospector names =
                    application.getDeserializationConfig().getAnnotationIntrospector();
            copy.registerModule(new Jackson3Trees(application));
            copy.registerModule(new SimpleModule("redtier-getter-aliases") {
                @Override
                public void setupModule(SetupContext context) {
                    context.appendAnnotationIntrospector(new GetterAliases(names));
                }
            });
        }
        return new PayloadFormat(copy, allowsLoss);
    }
}
