package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.redtier.sample.database.EmbeddedDatabase;
import io.redtier.sample.rates.SimulatedRates;
import io.redtier.sample.telemetry.Tracing;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** PostgreSQL, Redis and the mounted folders for the app under test; tests get the latter two as field values. */
public final class ShopBackends implements QuarkusTestResourceLifecycleManager {
    public static final int USER_LIMIT = 5;

    /**
     * Argument for tests of outages: the app has its production timeouts, except 3 s for Redis. On a busy machine, a healthy Redis
     * can miss the default of 500 ms.
     */
    public static final String IMPATIENT = "impatient";

    /** For all others a server that is slow on a busy machine is no outage. */
    private static final Map<String, String> PATIENCE = Map.of(
            "shop.answer-time-limit", "2m",
            "shop.overload-after", "2m",
            "redtier.command-timeout", "10s",
            "quarkus.datasource.jdbc.acquisition-timeout", "20s",
            "quarkus.datasource.jdbc.validation-query-timeout", "20s");

    private final Map<String, String> given = new HashMap<>();
    private boolean published = true;
    private boolean impatient;
    private EmbeddedDatabase database;
    private RedisServer redis;
    private PolicyFiles files;
    private SimulatedRates rates;
    private PoolingProxy proxy;
    private TraceReceiver traces;
    private MailServer mails;

    /** @param arguments {@code published}: whether there is a policy document; {@link #IMPATIENT}; others are settings of the app */
    @Override
    public void init(Map<String, String> arguments) {
        given.putAll(arguments);
        published = !"false".equals(given.remove("published"));
        impatient = "true".equals(given.remove(IMPATIENT));
    }

    @Override
    public Map<String, String> start() {
        try {
            database = EmbeddedDatabase.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        redis = RedisServer.start();
        files = new PolicyFiles();
        if (published) {
            files.publish(1, redis.port(), USER_LIMIT);
        }
        Map<String, String> settings = new HashMap<>(database.settings());
        startServices(settings);
        startProxy(settings);
        settings.put("redtier.policy.dir", files.policy().toString());
        settings.put("redtier.binding.dir", files.binding().toString());
        allowTrouble(settings);
        mails = new MailServer();
        settings.putAll(mails.settings());
        settings.put("accounts.bcrypt-cost", "4");
        // So that a test can come from elsewhere.
        settings.put("shop.trusted-proxies", "127.0.0.0/8");
        settings.putAll(impatient ? Map.of("redtier.command-timeout", "3s") : PATIENCE);
        settings.putAll(given);
        return settings;
    }

    /** Every test runs behind the proxy where there is one. */
    private void startProxy(Map<String, String> settings) {
        if (!PoolingProxy.isInstalled()) {
            return;
        }
        String direct = settings.get("DB_URL");
        try {
            proxy = PoolingProxy.start(
                    ReservedPorts.next(),
                    URI.create(direct.substring("jdbc:".length())).getPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        settings.put("DB_URL", proxy.url());
        settings.put("DB_MIGRATION_URL", direct);
        settings.put("db.pooler.url", proxy.consoleUrl());
    }

    private void startServices(Map<String, String> settings) {
        try {
            rates = SimulatedRates.start("127.0.0.1", 0);
            settings.put("RATES_URL", rates.url());
            traces = new TraceReceiver();
            settings.putAll(Tracing.settings(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", traces.url())));
            settings.put("quarkus.otel.bsp.schedule.delay", "100ms");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the app has the policy document and a connection to Redis: before, it goes without. */
    public static void awaitConnected() {
        // As another user each time: this endpoint is limited, too.
        eventually("the app is connected to Redis").untilAsserted(() -> given().header("X-User-Id", UUID.randomUUID())
                .get("/api/v1/policy")
                .then()
                .body("loaded", equalTo(true), "clusters.'shop/shop'", equalTo(true)));
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(redis, new TestInjector.MatchesType(RedisServer.class));
        injector.injectIntoFields(files, new TestInjector.MatchesType(PolicyFiles.class));
        if (proxy != null) {
            injector.injectIntoFields(proxy, new TestInjector.MatchesType(PoolingProxy.class));
        }
        injector.injectIntoFields(traces, new TestInjector.MatchesType(TraceReceiver.class));
        injector.injectIntoFields(rates, new TestInjector.MatchesType(SimulatedRates.class));
        injector.injectIntoFields(mails, new TestInjector.MatchesType(MailServer.class));
    }

    @Override
    public void stop() {
        if (mails != null) {
            mails.close();
        }
        if (redis != null) {
            redis.close();
        }
        if (files != null) {
            files.close();
        }
        if (proxy != null) {
            proxy.close();
        }
        if (traces != null) {
            traces.close();
        }
        if (rates != null) {
            rates.close();
        }
        if (database != null) {
            database.close();
        }
    }

    /** For the buttons of the page. */
    private void allowTrouble(Map<String, String> settings) {
        settings.put("shop.trouble.enabled", "true");
        settings.put("shop.trouble.redis", "redis://default:" + RedisServer.PASSWORD + "@127.0.0.1:" + redis.port());
    }
}
