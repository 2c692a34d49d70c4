package io.redtier.sidecar.api;

import io.redtier.runtime.Job;
import io.redtier.runtime.JobInfo;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.queue.JobTrace;
import io.redtier.runtime.queue.StreamQueue;
import io.redtier.sidecar.delivery.Deliveries;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Adds, inspects and cancels jobs, and takes the progress of delivered jobs. For one event loop. */
final class Jobs {
    private static final int MAX_PAYLOAD = 1 << 20;
    private static final int MAX_BULK = 2 << 20;
    private static final int MAX_PAGE = 100;
    private static final String QUEUE = "/v1/queues/{queue}";

    private final Handles handles;
    private final RequestBodies bodies;
    private final ByteBudget responses;
    private final Duration transfer;
    private final Deliveries deliveries;

    Jobs(Handles handles, RequestBodies bodies, ByteBudget responses, Duration transfer, Deliveries deliveries) {
        this.handles = handles;
        this.bodies = bodies;
        this.responses = responses;
        this.transfer = transfer;
        this.deliveries = deliveries;
    }

    List<Route> routes() {
        return List.of(
                Route.of(HttpMethod.GET, QUEUE, this::stats),
                Route.of(HttpMethod.POST, QUEUE + "/jobs", this::add, "id", "delay"),
                Route.of(HttpMethod.GET, QUEUE + "/jobs/{id}", this::job),
                Route.of(HttpMethod.DELETE, QUEUE + "/jobs/{id}", this::cancel),
                Route.of(HttpMethod.POST, QUEUE + "/bulk", this::addAll),
                Route.of(HttpMethod.POST, QUEUE + "/jobs/{id}/progress", this::progress, "percent", "attempt"),
                Route.of(HttpMethod.GET, QUEUE + "/dead", this::dead, "skip", "count"),
                Route.of(HttpMethod.POST, QUEUE + "/dead/{id}/requeue", this::requeue),
                Route.of(HttpMethod.DELETE, QUEUE + "/dead/{id}", this::discard));
    }

    private void add(Call call) {
        StreamQueue<RawJson> queue = handles.queue(call.name());
        JobTrace trace = trace(call);
        String given = call.target().text("id");
        String id = given == null ? UUID.randomUUID().toString() : given;
        Duration delay = call.target().duration("delay", Duration.ZERO);
        call.then(
                bodies.json(call, MAX_PAYLOAD, "store the data elsewhere, and add a job with a reference to it")
                        .map(payload -> new NewJob<>(id, payload, delay))
                        .compose(job -> call.blocking(
                                () -> queue.addAll(List.of(job), trace).get(0))),
                added -> call.json(added.isNew() ? 201 : 200, describe(added)));
    }

    private void addAll(Call call) {
        StreamQueue<RawJson> queue = handles.queue(call.name());
        JobTrace trace = trace(call);
        call.then(
                bodies.read(call, MAX_BULK, "send fewer jobs in one call")
                        .compose(body -> call.blocking(() -> queue.addAll(BulkJobs.parse(body.getBytes()), trace))),
                added -> call.json(
                        200,
                        new JsonObject()
                                .put(
                                        "jobs",
                                        new JsonArray(added.stream()
                                                .map(Jobs::describe)
                                                .toList()))));
    }

    private static JobTrace trace(Call call) {
        MultiMap headers = call.request().headers();
        return new JobTrace(headers.get("traceparent"), String.join(",", headers.getAll("tracestate")));
    }

    private void cancel(Call call) {
        Queue<RawJson> queue = handles.queue(call.name());
        String id = call.key();
        call.then(call.blocking(() -> queue.cancel(id)), canceled -> {
            if (canceled) {
                call.noContent();
                return;
            }
            call.then(withPayloadMemory(call, () -> queue.job(id)), found -> {
                throw found.isEmpty()
                        ? notFound("queue \"" + call.name() + "\" has no such job")
                        : new ApiException(
                                "job-started",
                                "Job started",
                                409,
                                "the job had started, and is now "
                                        + describe(found.get()).getString("state")
                                        + "; only a waiting or delayed job can be canceled");
            });
        });
    }

    private void job(Call call) {
        Queue<RawJson> queue = handles.queue(call.name());
        String id = call.key();
        call.then(withPayloadMemory(call, () -> queue.job(id)), found -> {
            JobInfo<RawJson> job = found.orElseThrow(() -> notFound(
                    "queue \"" + call.name() + "\" has no such job; a completed job is kept for keepCompleted"));
            call.after(transfer, call::abort);
            call.json(
                    200,
                    job.payload() == null
                            ? describe(job).toBuffer()
                            : JsonSplice.with(
                                    describe(job), "payload", job.payload().toBytes()));
        });
    }

    private void dead(Call call) {
        Queue<RawJson> queue = handles.queue(call.name());
        int skip = call.target().number("skip", 0, 1_000_000, 0);
        int count = call.target().number("count", 1, MAX_PAGE, 20);
        call.then(withPayloadMemory(call, () -> deadLetters(queue, skip, count)), jobs -> {
            call.after(transfer, call::abort);
            call.json(200, new JsonObject().put("jobs", jobs));
        });
    }

    /** Reads one job at a time, because the library also returns each payload. */
    private static JsonArray deadLetters(Queue<RawJson> queue, int skip, int count) {
        JsonArray jobs = new JsonArray();
        for (int i = 0; i < count && jobs.size() == i; i++) {
            queue.dead(skip + i, 1).forEach(job -> jobs.add(describe(job)));
        }
        return jobs;
    }

    private <T> Future<T> withPayloadMemory(Call call, Callable<T> read) {
        return responses.reserve(call, MAX_PAYLOAD).granted().compose(granted -> call.reading(read));
    }

    private static JsonObject describe(Queue.Added added) {
        return new JsonObject().put("id", added.id()).put("added", added.isNew());
    }

    private static JsonObject describe(JobInfo<RawJson> job) {
        JsonObject json = new JsonObject()
                .put("id", job.id())
                .put("state", job.state().name().toLowerCase(Locale.ROOT))
                .put("attempts", job.attempts())
                .put("progress", job.progress())
                .put("addedAt", job.added().toString());
        return job.error() == null ? json : json.put("error", job.error());
    }

    private void stats(Call call) {
        call.then(
                call.blocking(handles.queue(call.name())::stats),
                stats -> call.json(
                        200,
                        new JsonObject()
                                .put("waiting", stats.waiting())
                                .put("running", stats.running())
                                .put("delayed", stats.delayed())
                                .put("dead", stats.dead())
                                .put("oldestAgeMillis", stats.oldestAge().toMillis())));
    }

    private void progress(Call call) {
        handles.queue(call.name());
        int percent = call.target().number("percent", 0, 100, -1);
        int attempt = call.target().number("attempt", 1, Integer.MAX_VALUE, 0);
        Job<?> job = deliveries
                .running(call.name(), call.key())
                // The handler of an attempt that timed out may still run when the same pod gets the next attempt.
                .filter(running -> attempt == 0 || running.attempt() == attempt)
                .orElseThrow(() -> ApiException.jobLost(
                        "this job is not being delivered to this pod, so stop working on it; to keep a long job, report"
                                + " progress more often than the queue's timeout"));
        deliveries.noteProgress(job);
        call.then(
                call.blocking(() -> {
                    if (percent < 0) {
                        job.extend();
                    } else {
                        job.progress(percent);
                    }
                    return job;
                }),
                done -> call.noContent());
    }

    private void requeue(Call call) {
        changeDeadLetter(call, handles.queue(call.name())::requeue);
    }

    private void discard(Call call) {
        changeDeadLetter(call, handles.queue(call.name())::discard);
    }

    private static void changeDeadLetter(Call call, Predicate<String> change) {
        String id = call.key();
        call.then(call.blocking(() -> change.test(id)), found -> {
            if (!found) {
                throw notFound("queue \"" + call.name() + "\" has no dead letter with this ID");
            }
            call.noContent();
        });
    }

    private static ApiException notFound(String detail) {
        return new ApiException("job-not-found", "Job not found", 404, detail);
    }
}
