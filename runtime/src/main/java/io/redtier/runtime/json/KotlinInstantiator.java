package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kotlin.jvm.JvmClassMappingKt;
import kotlin.reflect.KClass;
import kotlin.reflect.KFunction;
import kotlin.reflect.KParameter;
import kotlin.reflect.full.KCallables;
import kotlin.reflect.full.KClasses;
import kotlin.reflect.jvm.KCallablesJvm;

/** Creates a Kotlin class with the default values of the parameters that the JSON lacks. Thread-safe. */
final class KotlinInstantiator extends ValueInstantiator.Delegating {
    private static final long serialVersionUID = 1L;

    private final KClass<?> type;
    private final KFunction<?> creator;
    private final List<KParameter> parameters;

    KotlinInstantiator(ValueInstantiator usual, Class<?> type) {
        super(usual);
        this.type = JvmClassMappingKt.getKotlinClass(type);
        this.creator = usual.getWithArgsCreator() == null
                ? null
                : KotlinClasses.function(usual.getWithArgsCreator().getMember());
        this.parameters = creator == null ? List.of() : KCallables.getValueParameters(creator);
        if (creator != null) {
            KCallablesJvm.setAccessible(creator, true);
        }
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
        if (creator == null || Arrays.stream(properties).allMatch(values::hasParameter)) {
            return super.createFromObjectWith(context, properties, values);
        }
        Map<KParameter, Object> arguments = new HashMap<>();
        try {
            KParameter companion = KCallables.getInstanceParameter(creator);
            if (companion != null) {
                arguments.put(companion, KClasses.getCompanionObjectInstance(type));
            }
            for (int i = 0; i < properties.length; i++) {
                KParameter parameter = parameters.get(i);
                if (values.hasParameter(properties[i]) || !parameter.isOptional()) {
                    arguments.put(parameter, boxed(parameter, values.getParameter(properties[i])));
                }
            }
            return creator.callBy(arguments);
        } catch (ReflectiveOperationException e) {
            throw context.instantiationException(getValueClass(), e.getCause());
        }
    }

    /** The JVM's constructor takes the content of a value class, but Kotlin's reflection takes the value class. */
    private static Object boxed(KParameter parameter, Object argument) throws ReflectiveOperationException {
        if (!(parameter.getType().getClassifier() instanceof KClass<?> declared)
                || (argument == null && parameter.getType().isMarkedNullable())) {
            return argument;
        }
        Class<?> raw = JvmClassMappingKt.getJavaClass(declared);
        return KotlinValueClass.is(raw) && !raw.isInstance(argument) ? KotlinValueClass.box(raw, argument) : argument;
    }
}
