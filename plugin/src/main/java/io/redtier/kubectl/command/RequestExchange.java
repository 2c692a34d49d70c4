package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.requests.Request;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.request.RequestSlot;
import io.redtier.kubectl.request.RequestSlot.State;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Submits a request through an annotation, waits for the answer, and removes the request. Every write has the object's
 * {@code resourceVersion} as its precondition, so simultaneous commands take turns.
 */
final class RequestExchange {

    /** The time that another command gets to read its answer and to remove its request. */
    private static final Duration READING_TIME = Duration.ofSeconds(10);

    private static final int MAX_CONFLICTS = 30;

    private final Kubectl kubectl;
    private final Terminal terminal;
    private final Patience patience;
    private final RequestSlot slot;
    private final JsonNode target;
    private final Kind kind;

    RequestExchange(Kubectl kubectl, Terminal terminal, Patience patience, RequestSlot slot, JsonNode target) {
        this.kubectl = kubectl;
        this.terminal = terminal;
        this.patience = patience;
        this.slot = slot;
        this.target = target;
        this.kind = Kind.valueOf(target.path("kind").asText());
    }

    /**
     * Makes a request, and returns its answer. After a timeout, the request stays.
     *
     * @param create creates the request for the current object, once for each attempt
     * @param answer finds the final answer in the object
     * @param unfinished the message for a timeout
     */
    <R extends Request, A> A ask(
            Function<JsonNode, R> create, BiFunction<R, JsonNode, Optional<A>> answer, Supplier<String> unfinished) {
        R request = submit(create);
        A result = await(patience, request, object -> answer.apply(request, object), unfinished);
        if (!slot.outlivesAnswer()) {
            try {
                remove(request.format());
            } catch (PluginFailure e) {
                terminal.say("warning: the request has finished, but its annotation remains: " + e.getMessage());
            }
        }
        return result;
    }

    /** Waits until the annotation is free, and sets it. Never replaces an unfinished change with another one. */
    <R extends Request> R submit(Function<JsonNode, R> create) {
        if (slot.isInManifest(target)) {
            terminal.say("warning: the applied manifest contains the annotation " + slot.annotation()
                    + ", so the next sync can repeat that request; remove it from the manifest");
        }
        long start = System.nanoTime();
        long unreadSince = start;
        String earlier = "";
        int conflicts = 0;
        while (conflicts < MAX_CONFLICTS) {
            JsonNode object = read();
            R request = create.apply(object);
            String value = slot.value(object);
            State state = request.isEquivalentTo(value) ? State.FREE : slot.state(object, Instant.now());
            if (state == State.PENDING || !value.equals(earlier)) {
                unreadSince = System.nanoTime();
            }
            boolean late = since(start).compareTo(patience.timeout()) > 0;
            boolean abandoned = late || since(unreadSince).compareTo(READING_TIME) > 0;
            if (state == State.FREE || (state == State.UNREAD && abandoned)) {
                if (kubectl.annotateIfUnchanged(kind, object, slot.annotation(), request.format())) {
                    return request;
                }
                conflicts++;
            } else if (late || !Sleep.forMillis(Patience.POLL_MILLIS)) {
                throw blockedBy(object);
            } else if (!value.equals(earlier)) {
                terminal.say("waiting for the earlier request " + slot.annotation() + "=" + value);
                earlier = value;
            }
        }
        throw keepsChanging();
    }

    /** Waits for the answer to a submitted request. */
    <A> A await(Patience limit, Request request, Function<JsonNode, Optional<A>> answer, Supplier<String> unfinished) {
        return limit.await(() -> poll(request, answer), unfinished, this::missingOperator);
    }

    /** Returns the answer if there is one yet, and fails if the request is gone. */
    <A> Optional<A> poll(Request request, Function<JsonNode, Optional<A>> answer) {
        JsonNode object = read();
        Optional<A> found = answer.apply(object);
        if (found.isEmpty() && !request.isEquivalentTo(slot.value(object))) {
            throw new PluginFailure(
                    ExitCode.FAILED,
                    "the annotation " + slot.annotation() + " was replaced or removed, so the request may not have run;"
                            + " run the command again");
        }
        return found;
    }

    /** Removes the annotation, unless it holds another request by now. */
    void remove(String value) {
        for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
            JsonNode object = read();
            if (!value.equals(slot.value(object))
                    || kubectl.annotateIfUnchanged(kind, object, slot.annotation(), null)) {
                return;
            }
        }
        throw keepsChanging();
    }

    /** Returns the command with which a user cancels the current request. */
    String cancelCommand() {
        return "kubectl annotate " + kind.name().toLowerCase(Locale.ROOT) + " " + Kubectl.name(target) + " -n "
                + Kubectl.namespace(target) + " " + slot.annotation() + "-";
    }

    private PluginFailure blockedBy(JsonNode object) {
        String value = slot.value(object);
        slot.obstacle(object).ifPresent(why -> terminal.say("the earlier request is delayed: " + why));
        return new PluginFailure(
                ExitCode.USAGE,
                "nothing was requested, because the earlier request " + slot.annotation() + "=" + value
                        + " has not finished; try again later, or cancel that request with: " + cancelCommand()
                        + missingOperator().map(why -> "; " + why).orElse(""));
    }

    private PluginFailure keepsChanging() {
        return new PluginFailure(
                ExitCode.FAILED,
                "cannot write the annotation " + slot.annotation() + ", because " + kind + " " + Kubectl.name(target)
                        + " keeps changing; try again later");
    }

    private Optional<String> missingOperator() {
        OperatorCheck check = new OperatorCheck(kubectl, terminal);
        return kind == Kind.RedisCluster ? check.outdated(target) : check.outdated();
    }

    private JsonNode read() {
        return kubectl.get(kind, Kubectl.name(target));
    }

    private static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }
}
