package io.redtier.quarkus.method;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What identifies a call, as an annotation names it: a parameter of the method, such as {@code #tenant}, or a property of
 * one, such as {@code #order.customer.id}. Immutable.
 */
public final class CallKey {
    private static final CallKey NONE = new CallKey(-1, List.of());
    /** As the library writes it where it gets no text. */
    private static final String NULL = "null";

    private final int parameter;
    private final List<Member> path;

    private CallKey(int parameter, List<Member> path) {
        this.parameter = parameter;
        this.path = path;
    }

    /**
     * Reads a key.
     *
     * @param text   as the annotation has it; empty: all calls have the same
     * @param method whose parameters it names
     * @throws IllegalArgumentException if it names what is not there, with what there is
     */
    public static CallKey parse(String text, Method method) {
        if (text.isEmpty()) {
            return NONE;
        }
        String where =
                "key \"" + text + "\" of " + method.getDeclaringClass().getName() + "." + method.getName() + ": ";
        String[] words = text.split("\\.", -1);
        Parameter[] parameters = method.getParameters();
        int found = -1;
        for (int i = 0; i < parameters.length; i++) {
            if (words[0].equals("#" + parameters[i].getName())) {
                found = i;
            }
        }
        if (found < 0) {
            throw new IllegalArgumentException(where + "there is no parameter \"" + words[0] + "\"; "
                    + (parameters.length == 0 ? "the method has no parameters, so omit the key" : remedy(parameters)));
        }
        List<Member> path = new ArrayList<>();
        Class<?> type = parameters[found].getType();
        for (String word : Arrays.asList(words).subList(1, words.length)) {
            SortedMap<String, Member> properties = Properties.of(type);
            Member property = properties.get(word);
            if (property == null) {
                throw new IllegalArgumentException(where + type.getName() + " has no property \"" + word + "\"; "
                        + (properties.isEmpty() ? "the type has no properties" : "use " + listed(properties.keySet())));
            }
            path.add(Properties.readable(property));
            type = Properties.typeOf(property);
        }
        return new CallKey(found, List.copyOf(path));
    }

    private static String remedy(Parameter[] parameters) {
        return parameters[0].isNamePresent()
                ? "use "
                        + listed(Arrays.stream(parameters)
                                .map(one -> "#" + one.getName())
                                .toList())
                : "the class file has no parameter names, so compile it with -parameters";
    }

    private static String listed(Collection<String> names) {
        return names.stream().collect(Collectors.joining(" or "));
    }

    /** The key of one call; null if all have the same. */
    Object of(Object[] arguments) {
        if (parameter < 0) {
            return null;
        }
        Object value = arguments[parameter];
        try {
            for (Member property : path) {
                if (value == null) {
                    return NULL;
                }
                value = Properties.read(property, value);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the key from the method's arguments", e);
        }
        return value == null ? NULL : value;
    }
}
