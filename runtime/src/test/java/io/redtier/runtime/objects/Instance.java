package io.redtier.runtime.objects;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import java.lang.reflect.Type;

/** One instance of an application with the cache {@code products}. */
record Instance(Redtier redtier, MeterRegistry meters) implements AutoCloseable {
    static final String SIGNING_KEY = "a-key-for-these-tests";
    static final String PLAIN = "\"ttl\": \"1h\", \"negativeTtl\": \"1m\"";
    static final String HASH = PLAIN + ", \"storage\": {\"format\": \"Hash\"}";

    /** @param signingKey null for none */
    static Instance start(RedisServers.Server redis, String policy, String signingKey) {
        MeterRegistry meters = new SimpleMeterRegistry();
        Redtier redtier = Instances.patient()
                .document(Documents.cacheDocument(redis.address(), policy))
                .internal(internal -> internal.objectCaches = new ObjectCacheSettings(signingKey, null, 0))
                .meterRegistry(meters)
                .build();
        Instances.awaitConnected(redtier);
        return new Instance(redtier, meters);
    }

    ObjectCache cache(Type type) {
        return redtier.internals().objectCaches().get("products", type, Instance.class.getClassLoader());
    }

    double calls(String result) {
        return meters.get("redtier.cache.calls").tag("result", result).counter().count();
    }

    @Override
    public void close() {
        redtier.close();
    }
}
