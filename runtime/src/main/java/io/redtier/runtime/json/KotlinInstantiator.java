package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import kotlin.jvm.JvmClassMappingKt;
import kotlin.reflect.KClass;
import kotlin.reflect.KFunction;
import kotlin.reflect.KParameter;
import kotlin.reflect.full.KCallables;
import kotlin.reflect.full.KClasses;

/**
 * Creates a Kotlin class with the default values of the parameters that the JSON lacks. It calls the compiler's stub for
 * default values, because {@code callBy} of Kotlin 1.9 fails for some value classes. The stub takes the arguments, a bit
 * mask of the missing ones for each 32, and null. Thread-safe.
 */
final class KotlinInstantiator extends ValueInstantiator.Delegating {
    private static final long serialVersionUID = 1L;

    private final KClass<?> type;
    private final List<KParameter> parameters;
    private final Class<?>[] parameterTypes;
    /** The first argument of a factory method's stub; null for a constructor. */
    private final Object companion;
    /** Null if no parameter has a default value. */
    private final Executable stub;

    KotlinInstantiator(ValueInstantiator usual, Class<?> type) {
        super(usual);
        Executable creator = usual.getWithArgsCreator() == null
                ? null
                : (Executable) usual.getWithArgsCreator().getMember();
        KFunction<?> function = creator == null ? null : KotlinClasses.function(creator);
        this.type = JvmClassMappingKt.getKotlinClass(type);
        this.parameters = function == null ? List.of() : KCallables.getValueParameters(function);
        boolean hasDefaults = parameters.stream().anyMatch(KParameter::isOptional);
        this.parameterTypes = hasDefaults ? creator.getParameterTypes() : null;
        this.companion =
                hasDefaults && creator instanceof Method ? KClasses.getCompanionObjectInstance(this.type) : null;
        this.stub = hasDefaults ? findStub(creator) : null;
    }

    private Executable findStub(Executable creator) {
        Executable[] candidates = companion == null
                ? creator.getDeclaringClass().getDeclaredConstructors()
                : companion.getClass().getDeclaredMethods();
        return Arrays.stream(candidates)
                .filter(candidate -> companion == null || candidate.getName().equals(creator.getName() + "$default"))
                .filter(candidate ->
                        candidate.isSynthetic() && fits(candidate.getParameterTypes()) && candidate.trySetAccessible())
                .findFirst()
                .orElse(null);
    }

    private boolean fits(Class<?>[] stubTypes) {
        int masks = (parameters.size() + Integer.SIZE - 1) / Integer.SIZE;
        return stubTypes.length == first() + parameters.size() + masks + 1
                && stubTypes[stubTypes.length - 2] == int.class
                && IntStream.range(0, parameters.size())
                        .allMatch(i -> stubTypes[first() + i] == parameterTypes[i]
                                || KotlinValueClass.is(stubTypes[first() + i]));
    }

    private int first() {
        return companion == null ? 0 : 1;
    }

    @Override
    public Object createUsingDefault(DeserializationContext context) throws IOException {
        Object singleton = Modifier.isPublic(getValueClass().getModifiers()) ? type.getObjectInstance() : null;
        return singleton == null ? super.createUsingDefault(context) : singleton;
    }

    @Override
    public Object createFromObjectWith(
            DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer values)
            throws IOException {
        if (stub == null || Arrays.stream(properties).allMatch(values::hasParameter)) {
            return super.createFromObjectWith(context, properties, values);
        }
        Class<?>[] types = stub.getParameterTypes();
        Object[] arguments = Arrays.stream(types)
                .map(each -> each.isPrimitive() ? ClassUtil.defaultValue(each) : null)
                .toArray();
        try {
            for (int i = 0; i < properties.length; i++) {
                int index = first() + i;
                if (values.hasParameter(properties[i]) || !parameters.get(i).isOptional()) {
                    Object value = values.getParameter(properties[i]);
                    // The stub takes a value class with nullable content in its boxed form.
                    arguments[index] =
                            types[index] == parameterTypes[i] ? value : KotlinValueClass.box(types[index], value);
                } else {
                    int mask = first() + properties.length + i / Integer.SIZE;
                    arguments[mask] = (Integer) arguments[mask] | (1 << (i % Integer.SIZE));
                }
            }
            if (stub instanceof Constructor<?> constructor) {
                return constructor.newInstance(arguments);
            }
            arguments[0] = companion;
            return ((Method) stub).invoke(null, arguments);
        } catch (ReflectiveOperationException e) {
            throw context.instantiationException(getValueClass(), e.getCause());
        }
    }
}
