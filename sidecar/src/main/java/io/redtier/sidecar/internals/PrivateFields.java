package io.redtier.sidecar.internals;

import java.lang.reflect.Field;

/** Reaches what Vert.x does not expose at all. */
final class PrivateFields {

    private PrivateFields() {}

    static Object read(Object owner, Class<?> declaring, String name) {
        try {
            return find(declaring, name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read the field " + name + " of " + declaring, e);
        }
    }

    static Field find(Class<?> declaring, String name) {
        try {
            Field field = declaring.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this version of Vert.x has no field " + name + " in " + declaring, e);
        }
    }
}
