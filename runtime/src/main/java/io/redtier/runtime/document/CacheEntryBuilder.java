package io.redtier.runtime.document;

import io.redtier.runtime.document.CacheEntry.Invalidation;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.CacheEntry.Strategy;
import java.time.Duration;

/**
 * Builds a {@link CacheEntry}, whose documentation describes the settings. The defaults are those of the policy document.
 * The settings are validated when the document is written or used. Not thread-safe.
 */
public final class CacheEntryBuilder {
    private String cluster;
    private String policy = "";
    private String keyPrefix;
    private Strategy strategy = Strategy.CacheAside;
    private Duration ttl;
    private int ttlJitterPercent;
    private Duration negativeTtl;
    private CacheEntry.RefreshAhead refreshAhead;
    private StampedeProtection stampedeProtection =
            new StampedeProtection(StampedeProtection.Mode.Lock, Duration.ofSeconds(10), Duration.ofSeconds(2), 1);
    private Storage storage = new Storage(Storage.Format.Json, 1 << 20, null);
    private CacheEntry.NearCache nearCache;
    private CacheEntry.ReadFrom readFrom = CacheEntry.ReadFrom.Primary;
    private OnRedisFailure onRedisFailure;
    private Invalidation invalidation;
    private CacheEntry.WarmUp warmUp;
    private CacheEntry.WriteBehind writeBehind;
    private HttpCaching http;
    private boolean suspended;
    private CacheEntry.Tags tags;
    private OverBudget overBudget;
    private LoadLimit loadLimit;
    private StaleIfError staleIfError;
    private boolean onlyCopy;

    CacheEntryBuilder() {}

    CacheEntryBuilder(CacheEntry entry) {
        cluster = entry.cluster();
        policy = entry.policy();
        keyPrefix = entry.keyPrefix();
        strategy = entry.strategy();
        ttl = entry.ttl();
        ttlJitterPercent = entry.ttlJitterPercent();
        negativeTtl = entry.negativeTtl();
        refreshAhead = entry.refreshAhead();
        stampedeProtection = entry.stampedeProtection();
        storage = entry.storage();
        nearCache = entry.nearCache();
        readFrom = entry.readFrom();
        onRedisFailure = entry.onRedisFailure();
        invalidation = entry.invalidation();
        warmUp = entry.warmUp();
        writeBehind = entry.writeBehind();
        http = entry.http();
        suspended = entry.suspended();
        tags = entry.tags();
        overBudget = entry.overBudget();
        loadLimit = entry.loadLimit();
        staleIfError = entry.staleIfError();
        onlyCopy = entry.onlyCopy();
    }

    public CacheEntryBuilder cluster(String value) {
        cluster = value;
        return this;
    }

    public CacheEntryBuilder policy(String value) {
        policy = value;
        return this;
    }

    public CacheEntryBuilder keyPrefix(String value) {
        keyPrefix = value;
        return this;
    }

    public CacheEntryBuilder strategy(Strategy value) {
        strategy = value;
        return this;
    }

    public CacheEntryBuilder ttl(Duration value) {
        ttl = value;
        return this;
    }

    public CacheEntryBuilder ttlJitterPercent(int value) {
        ttlJitterPercent = value;
        return this;
    }

    public CacheEntryBuilder negativeTtl(Duration value) {
        negativeTtl = value;
        return this;
    }

    public CacheEntryBuilder refreshAhead(CacheEntry.RefreshAhead value) {
        refreshAhead = value;
        return this;
    }

    public CacheEntryBuilder stampedeProtection(StampedeProtection value) {
        stampedeProtection = value;
        return this;
    }

    public CacheEntryBuilder storage(Storage value) {
        storage = value;
        return this;
    }

    public CacheEntryBuilder nearCache(CacheEntry.NearCache value) {
        nearCache = value;
        return this;
    }

    public CacheEntryBuilder readFrom(CacheEntry.ReadFrom value) {
        readFrom = value;
        return this;
    }

    public CacheEntryBuilder onRedisFailure(OnRedisFailure value) {
        onRedisFailure = value;
        return this;
    }

    public CacheEntryBuilder invalidation(Invalidation value) {
        invalidation = value;
        return this;
    }

    public CacheEntryBuilder warmUp(CacheEntry.WarmUp value) {
        warmUp = value;
        return this;
    }

    public CacheEntryBuilder writeBehind(CacheEntry.WriteBehind value) {
        writeBehind = value;
        return this;
    }

    public CacheEntryBuilder http(HttpCaching value) {
        http = value;
        return this;
    }

    public CacheEntryBuilder suspended(boolean value) {
        suspended = value;
        return this;
    }

    public CacheEntryBuilder tags(CacheEntry.Tags value) {
        tags = value;
        return this;
    }

    public CacheEntryBuilder overBudget(OverBudget value) {
        overBudget = value;
        return this;
    }

    public CacheEntryBuilder loadLimit(LoadLimit value) {
        loadLimit = value;
        return this;
    }

    public CacheEntryBuilder staleIfError(StaleIfError value) {
        staleIfError = value;
        return this;
    }

    /** Declares that the values have no origin. This removes the jitter, and replaces the mode Bypass with Fail. */
    public CacheEntryBuilder onlyCopy(boolean value) {
        onlyCopy = value;
        return this;
    }

    private OnRedisFailure effectiveOnRedisFailure() {
        OnRedisFailure.Mode bypass = OnRedisFailure.Mode.Bypass;
        OnRedisFailure chosen = onRedisFailure != null
                ? onRedisFailure
                : new OnRedisFailure(bypass, null, !CacheEntry.holdsOnlyCopy(bypass, strategy));
        return onlyCopy && chosen.mode() == bypass ? new OnRedisFailure(OnRedisFailure.Mode.Fail, null) : chosen;
    }

    public CacheEntry build() {
        Invalidation usual = strategy == Strategy.WriteThrough ? Invalidation.Update : Invalidation.Delete;
        return new CacheEntry(
                cluster,
                policy,
                keyPrefix,
                strategy,
                ttl,
                onlyCopy ? 0 : ttlJitterPercent,
                negativeTtl,
                refreshAhead,
                stampedeProtection,
                storage,
                nearCache,
                readFrom,
                effectiveOnRedisFailure(),
                invalidation == null ? usual : invalidation,
                warmUp,
                writeBehind,
                http,
                suspended,
                tags,
                overBudget,
                loadLimit,
                staleIfError,
                onlyCopy);
    }
}
