package io.redtier.runtime.proxy;

import io.redtier.runtime.AsyncCache;
import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheTagger;
import java.util.concurrent.CompletionStage;

/** A non-blocking cache that also serves callers without a loader function, such as the clients of the local API. */
public interface ProxyCache<T> extends AsyncCache<T> {
    /**
     * Handles a miss of {@link CacheSteps#find} for a caller that has no loader function. While another caller loads the
     * key, waits for up to {@code maxWait} of the policy. The methods of the lease wait for Redis.
     *
     * @return the cached value, which is null for a cached absence; or the lease to load it; or neither, if the cache is
     *     suspended or has no policy. After {@code maxWait}, and while Redis is unavailable, the lease stores nothing, and passes
     *     the value to the other callers of this process. Fails as {@link #get} does
     */
    CompletionStage<CacheSteps.Claim<T>> claim(String key);

    @Override
    ProxyCache<T> tagged(String... tags);

    @Override
    ProxyCache<T> taggedBy(CacheTagger<? super T> tagger);

    @Override
    ProxyCache<T> withTtl(CacheExpiry<? super T> expiry);
}
