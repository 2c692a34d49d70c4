package io.redtier.runtime.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import kotlin.Metadata;
import kotlin.jvm.JvmClassMappingKt;
import kotlin.jvm.internal.DefaultConstructorMarker;
import kotlin.reflect.KFunction;
import kotlin.reflect.full.KCallables;
import kotlin.reflect.full.KClasses;
import kotlin.reflect.jvm.ReflectJvmMapping;

/**
 * Lets Jackson 2 read Kotlin classes from the JSON that it writes for them. Jackson's Kotlin module cannot do that, because
 * it uses other property names. Needs kotlin-reflect, which is optional.
 */
final class KotlinClasses extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1L;
    private static final int CLASS_METADATA = 1;

    private final ObjectMapper library;

    private KotlinClasses(ObjectMapper library) {
        this.library = library;
    }

    static void addTo(SetupContext context, ObjectMapper library) {
        context.insertAnnotationIntrospector(new KotlinClasses(library));
        context.addValueInstantiators((config, bean, usual) ->
                isKotlin(bean.getBeanClass()) ? new KotlinInstantiator(usual, bean.getBeanClass()) : usual);
        KotlinValueClass.addTo(context, library);
    }

    private static boolean isKotlin(Class<?> type) {
        Metadata metadata = type.getAnnotation(Metadata.class);
        return metadata != null && metadata.k() == CLASS_METADATA && !Enum.class.isAssignableFrom(type);
    }

    /** Returns the Kotlin declaration of a constructor or factory method; null if it has none with these parameters. */
    static KFunction<?> function(Member creator) {
        KFunction<?> function = creator instanceof Constructor<?> constructor
                ? ReflectJvmMapping.getKotlinFunction(declaration(constructor))
                : ReflectJvmMapping.getKotlinFunction((Method) creator);
        return function != null
                        && KCallables.getValueParameters(function).size() == ((Executable) creator).getParameterCount()
                ? function
                : null;
    }

    /** A constructor with a value class is private, and Kotlin describes its synthetic twin with one more parameter. */
    private static Constructor<?> declaration(Constructor<?> constructor) {
        if (ReflectJvmMapping.getKotlinFunction(constructor) != null) {
            return constructor;
        }
        Class<?>[] parameters = Arrays.copyOf(constructor.getParameterTypes(), constructor.getParameterCount() + 1);
        parameters[parameters.length - 1] = DefaultConstructorMarker.class;
        try {
            return constructor.getDeclaringClass().getDeclaredConstructor(parameters);
        } catch (NoSuchMethodException generatedOverload) {
            return constructor;
        }
    }

    @Override
    public JsonCreator.Mode findCreatorAnnotation(MapperConfig<?> config, Annotated creator) {
        if (!(creator instanceof AnnotatedConstructor constructor)
                || constructor.getParameterCount() == 0
                || !isKotlin(constructor.getDeclaringClass())
                || choosesCreator(constructor.getDeclaringClass())) {
            return null;
        }
        KFunction<?> primary =
                KClasses.getPrimaryConstructor(JvmClassMappingKt.getKotlinClass(constructor.getDeclaringClass()));
        return primary != null && primary.equals(function(constructor.getMember()))
                ? JsonCreator.Mode.PROPERTIES
                : null;
    }

    /** Jackson does not see the annotations of a synthetic constructor. */
    private boolean choosesCreator(Class<?> type) {
        return Stream.<Executable[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods())
                        .flatMap(Arrays::stream)
                        .anyMatch(creator -> !creator.isSynthetic() && creator.isAnnotationPresent(JsonCreator.class))
                || library.getSerializationConfig()
                                .introspect(library.constructType(type))
                                .findJsonValueAccessor()
                        != null;
    }

    @Override
    public String findImplicitPropertyName(AnnotatedMember member) {
        if (!isKotlin(member.getDeclaringClass())) {
            return null;
        }
        if (member instanceof AnnotatedParameter parameter) {
            KFunction<?> function = function(parameter.getMember());
            return function == null
                    ? null
                    : KCallables.getValueParameters(function)
                            .get(parameter.getIndex())
                            .getName();
        }
        return member instanceof AnnotatedMethod && member.getName().matches("[gs]et[^-]+-.+")
                ? Character.toLowerCase(member.getName().charAt(3))
                        + ReadingMapper.withoutSuffix(member.getName().substring(4))
                : null;
    }

    @Override
    public List<PropertyName> findPropertyAliases(Annotated annotated) {
        if (!(annotated instanceof AnnotatedMember member) || !isKotlin(member.getDeclaringClass())) {
            return null;
        }
        String name = member.getMember() instanceof Field ? member.getName() : findImplicitPropertyName(member);
        return name == null ? null : ReadingMapper.aliases(library, member, member.getDeclaringClass(), name);
    }

    @Override
    public List<NamedType> findSubtypes(Annotated type) {
        if (!(type instanceof AnnotatedClass)
                || !isKotlin(type.getRawType())
                || type.hasAnnotation(JsonSubTypes.class)) {
            return null;
        }
        return JvmClassMappingKt.getKotlinClass(type.getRawType()).getSealedSubclasses().stream()
                .map(subclass -> new NamedType(JvmClassMappingKt.getJavaClass(subclass)))
                .toList();
    }
}
