package io.redtier.runtime.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.annotation.JsonDeserialize;

/** Lets Jackson 2 find builders and the subtypes of sealed types as Jackson 3 does. */
final class Jackson3Annotations extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    private final ObjectMapper library;

    private Jackson3Annotations(ObjectMapper library) {
        this.library = library;
    }

    static void addTo(SetupContext context, ObjectMapper library) {
        context.appendAnnotationIntrospector(new Jackson3Annotations(library));
    }

    @Override
    public Class<?> findPOJOBuilder(AnnotatedClass type) {
        JsonDeserialize annotation = type.getAnnotation(JsonDeserialize.class);
        return annotation == null || annotation.builder() == Void.class ? null : annotation.builder();
    }

    @Override
    public JsonPOJOBuilder.Value findPOJOBuilderConfig(AnnotatedClass builder) {
        var annotation = builder.getAnnotation(tools.jackson.databind.annotation.JsonPOJOBuilder.class);
        return annotation == null
                ? null
                : new JsonPOJOBuilder.Value(annotation.buildMethodName(), annotation.withPrefix());
    }

    /** Lets a builder's method, such as {@code isActive(boolean)}, accept the name of the built class's getter. */
    @Override
    public List<PropertyName> findPropertyAliases(Annotated member) {
        Class<?> built = member instanceof AnnotatedMethod method
                ? method.getDeclaringClass().getEnclosingClass()
                : null;
        return built != null && built.isAnnotationPresent(JsonDeserialize.class)
                ? ReadingMapper.aliases(library, member, built, member.getName())
                : null;
    }

    @Override
    public List<NamedType> findSubtypes(Annotated type) {
        return type instanceof AnnotatedClass && type.getRawType().isSealed() && !type.hasAnnotation(JsonSubTypes.class)
                ? Arrays.stream(type.getRawType().getPermittedSubclasses())
                        .map(NamedType::new)
                        .toList()
                : null;
    }
}
