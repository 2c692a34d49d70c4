import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs 40 readers of the Java library, which report each outcome to the provider. */
public final class Readers {
    private static final int READERS = 40;

    public static void main(String[] arguments) {
        // On a busy machine, a slow reply of Redis would otherwise send readers to the provider.
        Redtier redtier = Redtier.builder().commandTimeout(Duration.ofSeconds(10)).build();
        Cache<String> rates = redtier.cache("rates", String.class);
        ExecutorService threads = Executors.newFixedThreadPool(READERS);
        for (int i = 0; i < READERS; i++) {
            int reader = i;
            threads.submit(() -> readUntilRecovery(rates, reader));
        }
    }

    private static Void readUntilRecovery(Cache<String> rates, int reader) throws IOException, InterruptedException {
        Thread.sleep(reader * 50L);
        String outcome = "";
        while (!outcome.equals("fresh-after")) {
            try {
                Lookup<String> found = rates.get("key-" + reader % 5, key -> provider("load/java/" + key));
                outcome = (found.source() == Lookup.Source.STALE ? "stale-" : "fresh-") + found.value();
            } catch (RuntimeException e) {
                System.err.println(e);
                outcome = "error";
            }
            provider("read/java-" + reader + "/" + outcome);
            Thread.sleep(2000);
        }
        return null;
    }

    private static String provider(String path) throws IOException {
        try (InputStream body = URI.create("http://" + System.getenv("PROVIDER") + "/" + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
