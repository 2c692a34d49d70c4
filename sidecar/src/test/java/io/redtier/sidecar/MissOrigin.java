package io.redtier.sidecar;

import io.redtier.sidecar.MissTraffic.Call;
import io.redtier.sidecar.MissTraffic.Kind;
import io.redtier.sidecar.MissTraffic.Route;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The origin of {@link CacheMissesIT}. It holds each answer back until the test releases it. Thread-safe. */
final class MissOrigin {
    static final int MAX_VALUE_BYTES = 2048;
    static final String ABSENT = "absent";
    static final String LOAD_FAILED = "load-failed";

    /** One version of the origin's data. */
    record Answer(int version, Kind kind) {
        boolean fails() {
            return kind == Kind.FAILING || kind == Kind.FAILING_PRIVATELY;
        }

        /** Whether the answer is for one caller. A loader can say so only of a value, by a TTL of zero or by {@code unless}. */
        boolean isPersonal(Call call) {
            return switch (kind) {
                case PRIVATE -> true;
                case FAILING_PRIVATELY -> call.isHttp() || call.route() == Route.PROTECTED_METHOD;
                case FAILING -> call.route() == Route.USER || call.route() == Route.PROTECTED_METHOD;
                case UNMARKED -> call.route() == Route.USER;
                default -> false;
            };
        }

        String text(Call call) {
            return kind == Kind.ABSENT ? ABSENT : kind + " " + version + (isPersonal(call) ? " for " + call.id() : "");
        }

        /** Returns what the caller sees without a cache. */
        String outcome(Call call) {
            return call.isHttp() ? status() + " " + encoding(call) + " " + text(call) : text(call);
        }

        private int status() {
            return fails() ? 500 : kind == Kind.ABSENT ? 404 : 200;
        }

        private String encoding(Call call) {
            return kind == Kind.COMPRESSED && call.gzip() ? "gzip" : "identity";
        }

        private String body(Call call) {
            return text(call) + " ".repeat(kind == Kind.OVERSIZED ? 2 * MAX_VALUE_BYTES : 0);
        }

        String value(Call call) {
            if (fails()) {
                throw new Failure(text(call));
            }
            return kind == Kind.ABSENT ? null : body(call);
        }

        void send(Call call, HttpServerResponse response) {
            switch (kind) {
                case PRIVATE, FAILING_PRIVATELY -> response.putHeader("Cache-Control", "private");
                case PUBLIC, SLOW, OVERSIZED, COMPRESSED -> response.putHeader("Cache-Control", "public, max-age=3600");
                default -> {}
            }
            if (encoding(call).equals("gzip")) {
                response.putHeader("Content-Encoding", "gzip");
            }
            response.setStatusCode(status()).end(body(call));
        }
    }

    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        Failure(String message) {
            super(message);
        }
    }

    record Query(Call call, Answer answer, CompletableFuture<Answer> reply) {
        void release() {
            reply.complete(answer);
        }
    }

    private final List<Query> queries = new ArrayList<>();
    private Answer current = new Answer(0, Kind.ABSENT);
    private boolean open;

    /** Returns the new version. */
    synchronized int change(Kind kind) {
        current = new Answer(current.version() + 1, kind);
        return current.version();
    }

    synchronized CompletableFuture<Answer> query(Call call) {
        Query query = new Query(call, current, new CompletableFuture<>());
        queries.add(query);
        if (open) {
            query.release();
        }
        return query.reply();
    }

    synchronized List<Query> queries() {
        return List.copyOf(queries);
    }

    List<Query> held() {
        return queries().stream().filter(query -> !query.reply().isDone()).toList();
    }

    /** Stops holding answers back. */
    void open() {
        synchronized (this) {
            open = true;
        }
        held().forEach(Query::release);
    }
}
