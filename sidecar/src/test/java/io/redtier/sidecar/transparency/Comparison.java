package io.redtier.sidecar.transparency;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.transparency.Exchange.Protocol;
import io.redtier.sidecar.transparency.Exchange.Script;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Plays the scenarios of one seed through the sidecar, and compares each exchange with an undisturbed direct run. */
final class Comparison {
    /** The sidecar can repeat a request only if it has kept the body, so the bursts have small ones. */
    private static final int SMALL_PART = 1000;

    private final long seed;
    private final boolean h2c;
    private final ExchangeGenerator generator;
    private final ScriptedApp app;
    private final ProxyProcess sidecar;
    private final Executor threads;
    private final ScriptedClient client;
    private final Map<Run, CompletableFuture<Void>> played = new LinkedHashMap<>();
    private String scenario;

    Comparison(long seed, boolean h2c, ScriptedApp app, ProxyProcess sidecar, Executor threads) {
        this.seed = seed;
        this.h2c = h2c;
        this.generator = new ExchangeGenerator(seed, h2c);
        this.app = app;
        this.sidecar = sidecar;
        this.threads = threads;
        this.client = new ScriptedClient(sidecar.port, threads);
    }

    /** Returns a description of each exchange that differs. */
    List<String> play(boolean crowded, boolean shutsDown) throws Exception {
        try (client) {
            scenario = "mixed";
            for (int round = 0; round < 5; round++) {
                finish(start(12, generator::any));
            }
            closeIdleConnections();
            if (h2c) {
                refuseStreams();
                scenario = "app-dies";
                finish(start(
                        1, () -> generator.aborted(generator.pick(Wire.CLOSE, Wire.TCP_RESET, Wire.GOAWAY_AND_CLOSE))));
            }
            stallClients(crowded ? 40 : 3);
            if (shutsDown) {
                shutDown();
            }
            List<String> differences = new ArrayList<>();
            for (Run run : played.keySet()) {
                compare(run, differences);
            }
            return differences;
        } finally {
            played.keySet().forEach(run -> run.resumed.complete(null));
            app.runs.clear();
        }
    }

    /** The sidecar finds new requests and closed connections at the same time. No request can have reached the app. */
    private void closeIdleConnections() throws Exception {
        scenario = "idle-close";
        finish(start(12, () -> generator.plain(SMALL_PART)));
        List<Run> burst;
        sidecar.suspend();
        try {
            burst = start(12, () -> generator.plain(SMALL_PART));
            for (Run run : burst) {
                run.monitor.await(() -> run.requestSent || run.clientParts >= 0);
            }
            app.closeConnections();
        } finally {
            sidecar.resume();
        }
        finish(burst);
    }

    private void refuseStreams() throws Exception {
        for (ScriptedApp.Refusal refusal : ScriptedApp.Refusal.values()) {
            scenario = refusal.name();
            app.refuse(refusal, 1 + generator.random.nextInt(8));
            finish(start(8, () -> generator.plain(SMALL_PART)));
            app.refuse(refusal, 0);
        }
    }

    /** Other exchanges must finish while these clients do not read or write, and while they leave or continue. */
    private void stallClients(int downloads) throws Exception {
        scenario = "slow-clients";
        List<Run> slow = start(
                downloads,
                () -> generator.of(
                        generator.oneIn(4) ? Script.CLIENT_PAUSES_DOWNLOAD : Script.CLIENT_LEAVES_DOWNLOAD,
                        generator.oneIn(8) ? generator.client() : Protocol.HTTP_2,
                        700_000,
                        0));
        slow.addAll(
                start(3, () -> generator.of(generator.pick(Script.CLIENT_PAUSES_UPLOAD, Script.CLIENT_LEAVES_UPLOAD))));
        awaitPause(slow);
        finish(start(8, () -> generator.plain(100_000)));
        slow.addAll(start(8, () -> generator.plain(100_000)));
        finish(slow);
    }

    /** Requests in flight must finish after SIGTERM, also if only their clients are slow. */
    private void shutDown() throws Exception {
        scenario = "shutdown";
        List<Run> waiting =
                start(6, () -> generator.of(generator.pick(Script.APP_PAUSES, Script.CLIENT_PAUSES_UPLOAD)));
        // The app can finish these responses, but the client's window is too small for them.
        List<Run> unread = start(2, () -> generator.of(Script.CLIENT_PAUSES_DOWNLOAD, Protocol.HTTP_2, 45_000, 0));
        unread.addAll(start(2, () -> generator.of(Script.CLIENT_PAUSES_DOWNLOAD, Protocol.HTTP_1_1, 100_000, 0)));
        awaitPause(waiting);
        awaitPause(unread);
        sidecar.process.destroy();
        finish(waiting);
        // The clients stay slow for longer than the 2 s after which a sidecar without requests exits.
        sidecar.process.waitFor(3, TimeUnit.SECONDS);
        finish(unread);
        if (!sidecar.process.waitFor(Wire.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
            sidecar.close();
            throw new AssertionError("seed " + seed + ": the sidecar did not exit after its last request");
        }
    }

    private List<Run> start(int count, Supplier<Exchange> exchanges) {
        List<Run> runs = new ArrayList<>();
        while (runs.size() < count) {
            Run run = new Run(seed + "/" + scenario + "/" + played.size(), exchanges.get());
            app.runs.put(run.id, run);
            played.put(run, CompletableFuture.runAsync(() -> client.play(run, run.exchange.client()), threads));
            runs.add(run);
        }
        return runs;
    }

    private static void awaitPause(Collection<Run> runs) throws Exception {
        for (Run run : runs) {
            await(run.paused, run);
        }
    }

    private void finish(Collection<Run> runs) throws Exception {
        runs.forEach(run -> run.resumed.complete(null));
        for (Run run : runs) {
            await(played.get(run), run);
        }
    }

    /** A run normally ends with its own timeout. Only a blocked write has none. */
    private static void await(CompletableFuture<Void> event, Run run) {
        try {
            event.copy()
                    .orTimeout(4L * Wire.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + run.id + ": " + run.exchange, e);
        }
    }

    private void compare(Run proxied, List<String> differences) throws IOException {
        Run direct = new Run(proxied.id + "/direct", proxied.exchange);
        direct.resumed.complete(null);
        app.runs.put(direct.id, direct);
        try (ScriptedClient alone = new ScriptedClient(app.port(), threads)) {
            alone.play(direct, direct.exchange.app() == Protocol.HTTP_2 ? Protocol.HTTP_2 : Protocol.HTTP_1_1);
        }
        // Otherwise two runs that both hang, or that both miss the app, would be equal.
        assertThat(direct.requests).as("direct requests of %s", direct.id).hasSize(1);
        assertThat(List.of(direct.requests.get(0).end, direct.response.end))
                .as("direct run of %s: %s", direct.id, direct.exchange)
                .doesNotContain(Received.TIMED_OUT);
        Map<String, Object> expected = AllowedDifferences.describe(direct, true);
        Map<String, Object> actual = AllowedDifferences.describe(proxied, false);
        if (!expected.equals(actual)) {
            StringBuilder report = new StringBuilder("\nseed " + proxied.id + ": " + proxied.exchange);
            expected.forEach((name, value) -> {
                Object other = actual.get(name);
                if (!Objects.equals(value, other)) {
                    report.append("\n  DIFFERENT " + name + ": directly " + only(value, other)
                            + ", through the sidecar " + only(other, value));
                }
            });
            differences.add(report.toString());
        }
    }

    /** Shortens a head to the fields that the other head lacks. */
    private static Object only(Object value, Object other) {
        return value instanceof Head head && other instanceof Head others
                ? head.only(field -> !others.fields().contains(field))
                : value;
    }
}
