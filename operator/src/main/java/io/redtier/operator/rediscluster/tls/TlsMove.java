package io.redtier.operator.rediscluster.tls;

import io.redtier.crds.rediscluster.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * How a RedisCluster moves to TLS and back while clients use it. Its pods are told first that both ways are to be
 * expected, and get certificates by a rolling update. When all know, all nodes change at once, and connections that are
 * open stay. Sentinels follow one by one. Pure.
 *
 * @param on whether nodes are to speak TLS now
 * @param since the last change, for as long as both ways are to be expected; empty when there is one only
 */
public record TlsMove(boolean on, Optional<Instant> since) {

    /** Annotation of the ConfigMap: {@link #since}. */
    public static final String SINCE = "redtier.io/tls-changed-at";

    /**
     * What the pods show.
     *
     * @param prepared whether all pods serve, and data pods have what the spec wants
     * @param sentinelsFollowed whether all sentinels speak as data nodes do
     */
    public record Pods(boolean prepared, boolean sentinelsFollowed) {}

    /**
     * The next state.
     *
     * @param wanted whether the spec asks for TLS
     * @param on whether nodes speak it, as far as they were told
     * @param notes annotations of the ConfigMap; empty before there is one, so that no node can have been started
     * @param notice how long it takes until every pod and every client has a changed file
     */
    public static TlsMove next(
            boolean wanted, boolean on, Optional<Map<String, String>> notes, Pods pods, Instant now, Duration notice) {
        if (notes.isEmpty()) {
            return new TlsMove(wanted, Optional.empty());
        }
        Optional<Instant> since = instant(notes.get().get(SINCE));
        boolean noticed = since.filter(at -> !at.plus(notice).isAfter(now)).isPresent();
        if (wanted != on) {
            return noticed && pods.prepared()
                    ? new TlsMove(wanted, Optional.of(now))
                    : new TlsMove(on, since.or(() -> Optional.of(now)));
        }
        return new TlsMove(on, noticed && pods.sentinelsFollowed() ? Optional.empty() : since);
    }

    /**
     * What is going to happen and when, as long as nodes do not speak as the spec wants.
     *
     * @param wanted whether the spec asks for TLS
     * @param notice as above
     */
    public Optional<PlannedStep> planned(boolean wanted, Duration notice) {
        return since.filter(at -> wanted != on).map(at -> {
            PlannedStep step = new PlannedStep();
            step.setStep(wanted ? "Change all nodes to TLS" : "Change all nodes to connections without TLS");
            step.setReason(
                    "not before " + at.plus(notice).truncatedTo(ChronoUnit.SECONDS)
                            + ", when every pod has its files; apps that read their binding only when they start need a restart then,"
                            + " and apps that read the mounted binding cannot open connections until the kubelet updates it (up to two minutes)");
            return step;
        });
    }

    static Optional<Instant> instant(String text) {
        try {
            return Optional.ofNullable(text).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty(); // somebody has edited it
        }
    }
}
