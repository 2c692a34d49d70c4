package io.redtier.sample.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.runtime.StartupEvent;
import io.redtier.runtime.Listening;
import io.redtier.runtime.RedisData;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.sample.page.OwnFigures.InstanceFigures;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jboss.logging.Logger;

/**
 * Brings the figures of all instances together, as long as somebody looks at them: who is asked calls on the others over a
 * channel of Redis, and they answer there. Nothing is stored, and nothing is sent while nobody looks. Thread-safe.
 */
@ApplicationScoped
public class FigureExchange {
    private static final Logger LOG = Logger.getLogger(FigureExchange.class);
    private static final String CALL = "?";
    /** Who has not answered for so long is gone, or can't be heard. */
    private static final long FORGOTTEN_AFTER_MS = 5_000;

    private static final Duration TIME_TO_ANSWER = Duration.ofMillis(200);

    private final Redtier redtier;
    private final PoliciesInForce policies;
    private final OwnFigures own;
    private final ObjectMapper json;
    private final Map<String, Heard> others = new ConcurrentHashMap<>();
    private final Semaphore calling = new Semaphore(1);
    private Listening listening;

    private record Heard(InstanceFigures figures, long atNanos) {}

    FigureExchange(Redtier redtier, PoliciesInForce policies, OwnFigures own, ObjectMapper json) {
        this.redtier = redtier;
        this.policies = policies;
        this.own = own;
        this.json = json;
    }

    void start(@Observes StartupEvent started) {
        redtier.onPolicyChange(document -> listen());
        listen();
    }

    /** What this instance has counted, and what the others said last, by their names. */
    List<InstanceFigures> all() throws InterruptedException {
        callOthers();
        Thread.sleep(TIME_TO_ANSWER);
        long now = System.nanoTime();
        others.values().removeIf(heard -> now - heard.atNanos() > FORGOTTEN_AFTER_MS * 1_000_000);
        List<InstanceFigures> all = new ArrayList<>();
        all.add(own.read());
        others.values().forEach(heard -> all.add(heard.figures()));
        all.sort(Comparator.comparing(InstanceFigures::instance));
        return all;
    }

    /** In the background and one call at a time, because Redis may hang, and the figures must show just that. */
    private void callOthers() {
        if (calling.tryAcquire()) {
            Thread.startVirtualThread(() -> {
                try {
                    channel().ifPresent(channel -> tell(channel, CALL));
                } finally {
                    calling.release();
                }
            });
        }
    }

    /** Anew after each change of the policies: the key prefix, and so the channel, may be another. */
    private synchronized void listen() {
        close();
        channel().ifPresent(channel -> listening = channel.subscribe(text -> hear(channel, text)));
    }

    private void hear(RedisData.Channel channel, String text) {
        try {
            if (text.equals(CALL)) {
                tell(channel, json.writeValueAsString(own.read()));
                return;
            }
            InstanceFigures figures = json.readValue(text, InstanceFigures.class);
            if (!figures.instance().equals(own.instance())) {
                others.put(figures.instance(), new Heard(figures, System.nanoTime()));
            }
        } catch (JsonProcessingException e) {
            LOG.debugf("figures of another instance can't be read, it may run another version: %s", e.getMessage());
        }
    }

    private static void tell(RedisData.Channel channel, String text) {
        try {
            channel.publish(text);
        } catch (RedisUnavailableException | UnknownPolicyException e) {
            LOG.debugf("figures are not exchanged at the moment: %s", e.getMessage());
        }
    }

    private Optional<RedisData.Channel> channel() {
        try {
            return policies.policyOf("products")
                    .map(policy -> redtier.redis(policy).channel("figures"));
        } catch (UnknownPolicyException e) {
            return Optional.empty();
        }
    }

    @PreDestroy
    synchronized void close() {
        if (listening != null) {
            listening.close();
            listening = null;
        }
    }
}
