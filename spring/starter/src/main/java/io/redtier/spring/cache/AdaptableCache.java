package io.redtier.spring.cache;

import io.redtier.runtime.objects.ObjectCache;
import java.lang.reflect.Type;
import java.util.function.UnaryOperator;
import org.springframework.cache.Cache;

/** A cache of {@link RedtierCacheManager}, which adapts to the call of an annotated method. */
interface AdaptableCache extends Cache {
    /** Returns this cache for one call that reads or puts, see {@link PolicyCache#forCall}. */
    Cache forCall(Type type, boolean isRead, boolean deferredWrites, UnaryOperator<ObjectCache> view);

    /** Returns this cache for one call of a reactive method that evicts. */
    Cache recordingIn(ReactiveEvictions evictions, boolean deferredWrites);
}
