package io.redtier.runtime.objects;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Cache;
import io.redtier.runtime.key.KeyParts;
import io.redtier.runtime.objects.Values.Box;
import io.redtier.runtime.objects.Values.Customer;
import io.redtier.runtime.objects.Values.Price;
import io.redtier.runtime.objects.Values.Product;
import io.redtier.runtime.objects.Values.Reduced;
import io.redtier.runtime.objects.Values.Vendor;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Entries of other writers: format 1, the plain library, another release of the application, another application. */
class ForeignEntriesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final Product LAMP = new Product("42", 1999, List.of("light"));
    private static final String LAMP_JSON = "{\"id\":\"42\",\"cents\":1999,\"tags\":[\"light\"]}";
    private static final AtomicInteger CANARIES = new AtomicInteger();

    static final class Canary implements Serializable {
        private void readObject(ObjectInputStream stream) throws IOException, ClassNotFoundException {
            stream.defaultReadObject();
            CANARIES.incrementAndGet();
        }
    }

    @BeforeEach
    void empty() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.flushAll();
        }
    }

    private static Instance start(String signingKey) {
        return Instance.start(REDIS.server(), Instance.PLAIN, signingKey);
    }

    @Test
    void format1IsReadOnlyWhereItCannotHaveLostAnything() {
        try (Instance app = start(null);
                Jedis redis = REDIS.server().connect()) {
            redis.set("catalog:products:{42}", LAMP_JSON);
            redis.set("catalog:products:{(lamp,1)}", LAMP_JSON);
            redis.set("catalog:products:{(7)}", LAMP_JSON);
            redis.set("catalog:products:{narrow}", "{\"id\":\"42\"}");
            redis.set("catalog:products:{price}", "{\"cents\":1000}");

            assertThat(app.cache(Product.class).find(42L).value()).isEqualTo(LAMP);
            assertThat(app.cache(Product.class)
                            .find(new KeyParts(new Object[] {"lamp", 1}))
                            .value())
                    .isEqualTo(LAMP);
            assertThat(app.cache(Product.class).find(new Vendor(7)))
                    .as("may be of Customer(7)")
                    .isNull();
            assertThat(app.cache(Product.class).find("narrow")).isNull();
            assertThat(app.cache(Price.class).find("price"))
                    .as("may have been a subclass")
                    .isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Instance.PLAIN, Instance.HASH})
    void readersOfFormat1ShareRecordsAndMissAllElse(String policy) {
        try (Instance app = Instance.start(REDIS.server(), policy, null)) {
            app.cache(Product.class).preparePut(42L, LAMP).run();
            app.cache(Product.class).preparePut(new Customer(7), LAMP).run();
            app.cache(Price.class).preparePut("price", new Reduced()).run();

            Cache<Product> library = app.redtier().cache("products", Product.class);
            assertThat(library.get("42", key -> null).value()).isEqualTo(LAMP);
            assertThat(library.getField("42", "tags", Object.class, key -> null).value())
                    .isEqualTo(List.of("light"));
            assertThat(library.getField("(7)", "id", String.class, key -> null).isHit())
                    .isFalse();
            assertThat(app.redtier()
                            .cache("products", Price.class)
                            .get("price", key -> null)
                            .isHit())
                    .isFalse();
        }
    }

    @Test
    void aRecordIsValidJsonForStrictParsers() throws IOException {
        try (Instance app = start(Instance.SIGNING_KEY);
                Jedis redis = REDIS.server().connect()) {
            app.cache(Product.class).preparePut("42", LAMP).run();

            ObjectMapper strict = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
            assertThat(strict.readTree(redis.get("catalog:products:{42}"))).hasToString(LAMP_JSON);
        }
    }

    @Test
    void anEntryOfFormat1UnderAnUnsortedSetIsNeverServed() {
        try (Instance app = start(null);
                Jedis redis = REDIS.server().connect()) {
            redis.set("catalog:products:{(b,a)}", LAMP_JSON);

            assertThat(app.cache(Product.class).find(new LinkedHashSet<>(List.of("b", "a"))))
                    .isNull();
        }
    }

    @Test
    void aSetIsStoredAndEvictedUnderItsSortedText() {
        try (Instance app = start(null);
                Jedis redis = REDIS.server().connect()) {
            app.cache(Product.class)
                    .preparePut(new LinkedHashSet<>(List.of("d", "c", "e")), LAMP)
                    .run();
            assertThat(redis.keys("catalog:products:*")).containsExactly("catalog:products:{(c,d,e)}");

            app.cache(Object.class).evict(new LinkedHashSet<>(List.of("e", "d", "c")));
            assertThat(redis.keys("catalog:products:*")).isEmpty();
        }
    }

    @Test
    void withASigningKeyOnlyEntriesOfThatKeyAreDeserialized() {
        try (Instance app = start(Instance.SIGNING_KEY);
                Instance same = start(Instance.SIGNING_KEY);
                Instance stranger = start("the-key-of-another-workload");
                Instance unsigned = start(null)) {
            stranger.cache(Object.class).preparePut("stranger", new Canary()).run();
            unsigned.cache(Object.class).preparePut("unsigned", new Canary()).run();
            same.cache(Object.class).preparePut("same", new Canary()).run();
            int before = CANARIES.get();

            assertThat(app.cache(Object.class).find("stranger")).isNull();
            assertThat(app.cache(Canary.class).find("unsigned")).isNull();
            assertThat(CANARIES).hasValue(before);
            assertThat(app.cache(Object.class).find("same").value()).isInstanceOf(Canary.class);
        }
    }

    @Test
    void withoutASigningKeyOnlyExpectedClassesAreDeserialized() {
        try (Instance app = start(null);
                Instance other = start(null)) {
            Reduced carrier = new Reduced();
            carrier.reason = new Canary();
            other.cache(Price.class).preparePut("carrier", carrier).run();
            other.cache(Price.class).preparePut("subclass", new Reduced()).run();
            int before = CANARIES.get();

            assertThat(app.cache(Price.class).find("carrier")).isNull();
            assertThat(app.cache(Object.class).find("carrier")).isNull();
            assertThat(CANARIES).hasValue(before);
            assertThat(app.cache(Price.class).find("subclass").value()).isInstanceOf(Reduced.class);
        }
    }

    @Test
    void aDamagedEntryIsAMiss() {
        byte[] key = "catalog:products:{box}".getBytes(ISO_8859_1);
        try (Instance app = start(Instance.SIGNING_KEY);
                Jedis redis = REDIS.server().connect()) {
            app.cache(Object.class).preparePut("box", new Box<>(List.of(7L))).run();
            byte[] stored = redis.get(key);
            Random random = new Random(1);
            for (int i = 0; i < 100; i++) {
                // After the stamp, which says only how old the entry is.
                int at = 21 + random.nextInt(stored.length - 21);
                byte[] damaged = stored.clone();
                damaged[at] ^= (byte) (1 << random.nextInt(8));
                redis.set(key, random.nextBoolean() ? damaged : Arrays.copyOf(stored, at));
                assertThat(app.cache(Object.class).find("box"))
                        .as("damaged at %d", at)
                        .isNull();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"public long id = 1;", "Object id = 1;"})
    void aClassThatHasGainedAFieldIsAMiss(String field, @TempDir Path directory) throws Exception {
        try (URLClassLoader first = release(directory.resolve("1"), field);
                URLClassLoader second = release(directory.resolve("2"), field + " public boolean blocked = true;");
                Instance before = start(Instance.SIGNING_KEY);
                Instance after = start(Instance.SIGNING_KEY)) {
            Class<?> old = first.loadClass("Account");
            ObjectCache written = before.redtier().internals().objectCaches().get("products", old, first);
            written.preparePut("1", old.getConstructor().newInstance()).run();

            assertThat(written.find("1")).isNotNull();
            assertThat(after.redtier()
                            .internals()
                            .objectCaches()
                            .get("products", second.loadClass("Account"), second)
                            .find("1"))
                    .isNull();
        }
    }

    private static URLClassLoader release(Path directory, String fields) throws IOException {
        Path source = Files.writeString(
                Files.createDirectories(directory).resolve("Account.java"),
                "public class Account implements java.io.Serializable { static final long serialVersionUID = 1; "
                        + fields + " }");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()});
    }
}
