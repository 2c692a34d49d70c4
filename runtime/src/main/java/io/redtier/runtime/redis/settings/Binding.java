package io.redtier.runtime.redis.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.RedisCredentials;

/**
 * Reads the credentials of one cluster from files in the Service Binding layout. They are read for each connection, so
 * that a rotated password is used as soon as it is mounted.
 */
public final class Binding {
    private final ConnectionSettings settings;
    private final String prefix;

    public Binding(ConnectionSettings settings, String prefix) {
        this.settings = settings;
        this.prefix = prefix;
    }

    public RedisCredentials forRedis() {
        return credentials("username", "password");
    }

    public RedisCredentials forSentinel() {
        return credentials("sentinel-username", "sentinel-password");
    }

    /** The certificates that those of the nodes are verified by, in PEM; null if Java's own are meant. */
    public @Nullable String authorities() {
        return read("ca.crt");
    }

    /** The certificate and key by which this client shows who it is, in PEM; empty if it needs none. */
    public String identity() {
        String certificate = read("tls.crt");
        String key = read("tls.key");
        return certificate == null || key == null ? "" : certificate + "\n" + key + "\n";
    }

    /** Without a password file there is no authentication. */
    private RedisCredentials credentials(String user, String password) {
        String secret = read(password);
        return new DefaultRedisCredentials(secret == null ? null : read(user), secret);
    }

    private @Nullable String read(String entry) {
        String declared = settings.bindingEntries().apply(prefix + entry);
        if (declared != null) {
            return declared;
        }
        Path file = settings.bindingDirectory().resolve(prefix + entry);
        try {
            String content = Files.readString(file).strip();
            return content.isEmpty() ? null : content;
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the binding file " + file + ": " + e.getMessage(), e);
        }
    }
}
