package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import io.redtier.runtime.reflect.InstanceFields;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Lets a constructor parameter accept the name that Jackson derives from its getter. Kotlin's {@code val isActive} is
 * written as {@code active}, and {@code val xPos} as {@code xpos}.
 */
final class GetterAliases extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1L;
    private static final Pattern IS_PREFIX = Pattern.compile("^is(?=\\p{Lu})");
    private static final Pattern LEADING_CAPITALS = Pattern.compile("^.\\p{Lu}*");

    private final AnnotationIntrospector names;

    /** @param names knows the names of parameters */
    GetterAliases(AnnotationIntrospector names) {
        this.names = names;
    }

    @Override
    public List<PropertyName> findPropertyAliases(Annotated annotated) {
        if (!(annotated instanceof AnnotatedParameter parameter)
                || parameter.getDeclaringClass().isRecord()) {
            return null;
        }
        String name = names.findImplicitPropertyName(parameter);
        if (name == null) {
            return null;
        }
        String alias = LEADING_CAPITALS
                .matcher(IS_PREFIX.matcher(name).replaceFirst(""))
                .replaceFirst(start -> start.group().toLowerCase(Locale.ROOT).replace("$", "\\$"));
        boolean taken = alias.equals(name)
                || InstanceFields.of(parameter.getDeclaringClass()).stream()
                        .anyMatch(field -> field.getName().equals(alias));
        return taken ? null : List.of(PropertyName.construct(alias));
    }
}
