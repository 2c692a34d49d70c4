package io.redtier.operator.rediscluster.resources;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** A read-only set of objects that are already known to differ, so that building it hashes none of them. */
final class DistinctObjects<T> extends AbstractSet<T> {

    private final List<T> objects;

    DistinctObjects(List<T> objects) {
        this.objects = Collections.unmodifiableList(objects);
    }

    @Override
    public Iterator<T> iterator() {
        return objects.iterator();
    }

    @Override
    public int size() {
        return objects.size();
    }
}
