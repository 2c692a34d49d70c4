package io.redtier.runtime.method;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.contract.TagNames;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tags of {@link CacheTags} or {@link InvalidateTags} on one method. Thread-safe. */
public final class TagTemplates {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{#(\\w+(?:\\.\\w+)*+)}");
    private static final Pattern POSITIONAL = Pattern.compile("p[0-9]{1,3}");
    static final int RESULT = -1;
    /** Bounds the combinations of several collections in one tag. */
    private static final int MAX_TAGS = 1_000_000;

    private final List<Template> templates;

    /** @param parameter index of a parameter, or {@link #RESULT} */
    private record Placeholder(int parameter, ValuePath path, String textAfter) {}

    private record Template(String start, List<Placeholder> placeholders) {}

    private TagTemplates(List<Template> templates) {
        this.templates = templates;
    }

    /**
     * Reads the value of an annotation.
     *
     * @throws IllegalArgumentException naming the tag and the method, if a tag is malformed or names what does not exist
     */
    public static TagTemplates parse(String[] tags, Method method) {
        List<Template> templates = new ArrayList<>();
        for (String tag : tags) {
            try {
                templates.add(template(tag, method));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "tag \"" + tag + "\" of " + method.getDeclaringClass().getName() + "." + method.getName() + ": "
                                + e.getMessage(),
                        e);
            }
        }
        return new TagTemplates(templates);
    }

    private static Template template(String tag, Method method) {
        Matcher matcher = PLACEHOLDER.matcher(tag);
        String example = matcher.replaceAll("x");
        if (example.chars().anyMatch(character -> "{}#".indexOf(character) >= 0)) {
            throw new IllegalArgumentException(
                    "a placeholder is malformed; write it like product:{#id} or product:{#result.id}");
        }
        TagNames.checkForValue(List.of(example));
        String[] texts = PLACEHOLDER.split(tag, -1);
        List<Placeholder> placeholders = new ArrayList<>();
        matcher.reset();
        while (matcher.find()) {
            List<String> words = List.of(matcher.group(1).split("\\.", -1));
            int parameter = parameter(words.get(0), method);
            ValuePath path = new ValuePath(words.subList(1, words.size()));
            Type type =
                    parameter == RESULT ? method.getGenericReturnType() : method.getGenericParameterTypes()[parameter];
            path.check(TypeFactory.defaultInstance().constructType(type));
            placeholders.add(new Placeholder(parameter, path, texts[placeholders.size() + 1]));
        }
        return new Template(texts[0], placeholders);
    }

    /** Returns the index of the named parameter, or {@link #RESULT}. */
    static int parameter(String name, Method method) {
        List<String> names =
                Arrays.stream(method.getParameters()).map(Parameter::getName).toList();
        if (name.equals("result")) {
            return RESULT;
        }
        if (names.contains(name)) {
            return names.indexOf(name);
        }
        if (POSITIONAL.matcher(name).matches() && Integer.parseInt(name.substring(1)) < names.size()) {
            return Integer.parseInt(name.substring(1));
        }
        boolean named = names.isEmpty() || method.getParameters()[0].isNamePresent();
        throw new IllegalArgumentException("there is no parameter \"" + name + "\"; "
                + (named ? "use #result or one of " + names : "compile with -parameters, or use #p0, #p1 and so on"));
    }

    /** Returns whether any tag depends on the method's result. */
    public boolean usesResult() {
        return templates.stream()
                .flatMap(template -> template.placeholders().stream())
                .anyMatch(placeholder -> placeholder.parameter() == RESULT);
    }

    /**
     * Returns the tags of one call, which may be invalid.
     *
     * @throws IllegalArgumentException if a placeholder cannot be read
     */
    public Set<String> evaluate(Object[] arguments, Object result) {
        Set<String> all = new LinkedHashSet<>();
        for (Template template : templates) {
            List<String> tags = List.of(template.start());
            for (Placeholder placeholder : template.placeholders()) {
                Set<String> texts = new LinkedHashSet<>();
                Object value = placeholder.parameter() == RESULT ? result : arguments[placeholder.parameter()];
                placeholder.path().read(value, texts::add);
                tags = combined(tags, texts, placeholder.textAfter());
            }
            all.addAll(tags);
        }
        return all;
    }

    private static List<String> combined(List<String> starts, Set<String> texts, String end) {
        if ((long) starts.size() * texts.size() > MAX_TAGS) {
            throw new IllegalArgumentException(
                    "an annotation yields more than " + MAX_TAGS + " tags; use one tag for a group of items");
        }
        return starts.stream()
                .flatMap(start -> texts.stream().map(text -> start + text + end))
                .toList();
    }

    /** As {@link #evaluate}, without invalid tags: no cached value has such a tag, so there is nothing to invalidate. */
    public List<String> evaluateValid(Object[] arguments, Object result) {
        return evaluate(arguments, result).stream()
                .filter(tag -> TagNames.problem(tag).isEmpty())
                .toList();
    }
}
