package io.redtier.load;

import redis.clients.jedis.UnifiedJedis;

/** A client that the caller has configured. */
record ClientSession(UnifiedJedis client) implements Session {

    private static final long CONFIRMATION_MILLIS = 3000;

    @Override
    public void set(String key, String value) {
        client.set(key, value);
    }

    @Override
    public boolean setConfirmed(String key, String value) {
        // With one thread, the pool has one connection to each node, so WAIT follows the write on it.
        client.set(key, value);
        return client.waitReplicas(key, 1, CONFIRMATION_MILLIS) >= 1;
    }

    @Override
    public String get(String key) {
        return client.get(key);
    }

    @Override
    public void close() {
        client.close();
    }
}
