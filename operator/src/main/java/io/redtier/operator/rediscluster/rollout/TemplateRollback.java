package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.runtime.protocol.Sha256;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rolls back pod templates: a StatefulSet gets the one that the spec asks for or, once that has failed, the last one
 * with which all pods were ready. What is remembered is kept in annotations of the StatefulSet itself, so that it is
 * written in one piece with the template and outlives the operator. Pure.
 */
public final class TemplateRollback {

    /** Hash of the present template as it was asked for; Kubernetes adds its defaults to what it keeps. */
    static final String APPLIED = "redtier.io/applied-template";

    /** The last template with which all pods were ready, as JSON. */
    static final String PROVEN = "redtier.io/proven-template";

    /** How many pods there were when all of them were ready last. */
    static final String SETTLED = "redtier.io/settled-pods";

    /** The template that failed: its hash and, after a dash, how often it was tried. */
    static final String REFUSED = "redtier.io/refused-template";

    /** The refusal that a person has overruled, so that an approval of something else does not revoke this. */
    static final String RETRIED = "redtier.io/retried-template";

    /** Why it failed. */
    static final String FAILURE = "redtier.io/refused-because";

    /** What is new in the template that waits for the maintenance window, for people. */
    static final String WAITING = "redtier.io/waiting-template";

    private TemplateRollback() {}

    /** What is new in the template that {@code set} is to get when the maintenance window opens; empty when none waits. */
    public static Optional<String> waiting(StatefulSet set) {
        return Optional.ofNullable(annotations(set).get(WAITING));
    }

    /**
     * A template that is not rolled out.
     *
     * @param id what a person approves to have it tried once more
     * @param failure what went wrong
     */
    public record Refusal(String id, String failure) {

        public ApprovalRequest retry() {
            return new ApprovalRequest(ApprovalKind.RetryRollout, id, "retry the same change", "");
        }
    }

    /** The refusal that is in force on {@code set}; empty when there is none. */
    public static Optional<Refusal> refusal(StatefulSet set, String approved) {
        Map<String, String> notes = annotations(set);
        return Optional.ofNullable(notes.get(REFUSED))
                .filter(id -> !id.equals(approved) && !id.equals(notes.get(RETRIED)))
                .map(id -> new Refusal(id, notes.getOrDefault(FAILURE, "")));
    }

    /** Whether {@code set} has another template than the last one with which all pods were ready. */
    public static boolean isOnTrial(StatefulSet set) {
        Map<String, String> notes = annotations(set);
        return notes.containsKey(PROVEN) && !hash(notes.get(PROVEN)).equals(notes.get(APPLIED));
    }

    /** Whether {@code set} is to get the template of {@code wanted}, and has another one so far. */
    public static boolean isNews(StatefulSet wanted, StatefulSet set, String approved) {
        String hash = hashOfTemplate(wanted);
        return !hash.equals(applied(set))
                && refusal(set, approved)
                        .filter(refusal -> refusal.id().startsWith(hash + "-"))
                        .isEmpty();
    }

    /** Whether all pods of {@code set} have been ready at least once. */
    public static boolean hasWorked(StatefulSet set) {
        return annotations(set).containsKey(PROVEN);
    }

    /** Hash of the template that {@code set} has; empty when that is not known. */
    static String applied(StatefulSet set) {
        return annotations(set).getOrDefault(APPLIED, "");
    }

    /** Hash of the last template with which all pods of {@code set} were ready; null when there is none. */
    static String proven(StatefulSet set) {
        String template = annotations(set).get(PROVEN);
        return template == null ? null : hash(template);
    }

    /** Returns the last template with which all pods of {@code set} were ready, or else its current template. */
    public static PodTemplateSpec lastWorking(StatefulSet set) {
        String template = annotations(set).get(PROVEN);
        return template == null
                ? set.getSpec().getTemplate()
                : Serialization.unmarshal(template, PodTemplateSpec.class);
    }

    /** Hash of the template that has failed on {@code set}; null when there is none. */
    static String refused(StatefulSet set) {
        String id = annotations(set).get(REFUSED);
        return id == null ? null : id.substring(0, id.lastIndexOf('-'));
    }

    /** Hash of the template of a StatefulSet that is asked for. */
    static String hashOfTemplate(StatefulSet wanted) {
        return hash(Serialization.asJson(wanted.getSpec().getTemplate()));
    }

    /** How many pods {@code set} had when all of them were ready last; empty when that is not known. */
    static Optional<Integer> settled(StatefulSet set) {
        return Optional.ofNullable(annotations(set).get(SETTLED)).map(Integer::valueOf);
    }

    /**
     * {@code wanted} with the template that it is to have now, and with what has to be remembered.
     *
     * @param wanted what the spec asks for
     * @param actual what there is; empty when it is to be created
     * @param progress how the change that is under way goes
     * @param approved what a person has approved; empty when nothing
     * @param held whether a template that works is kept for now, so that pods which come back are as they were
     */
    public static StatefulSet decide(
            StatefulSet wanted, Optional<StatefulSet> actual, RolloutProgress progress, String approved, boolean held) {
        String template = Serialization.asJson(wanted.getSpec().getTemplate());
        String hash = hashOfTemplate(wanted);
        Map<String, String> before = actual.map(TemplateRollback::annotations).orElse(Map.of());
        Map<String, String> notes = new TreeMap<>();
        Optional<String> proven = Optional.ofNullable(before.get(PROVEN));
        // While it is blocked the present template is another one, so nothing can be learnt of it.
        boolean tried = hash.equals(before.get(APPLIED));
        if (tried && progress.complete().contains(wanted.getMetadata().getName())) {
            proven = Optional.of(template);
        } else if (tried
                && progress.failure().isPresent()
                && proven.filter(p -> !p.equals(template)).isPresent()) {
            notes.put(REFUSED, hash + "-" + (attempts(before.get(REFUSED), hash) + 1));
            notes.put(FAILURE, progress.failure().get());
        } else if (before.getOrDefault(REFUSED, "").startsWith(hash + "-")) {
            notes.put(REFUSED, before.get(REFUSED));
            notes.put(FAILURE, before.getOrDefault(FAILURE, ""));
            if (refusal(actual.get(), approved).isEmpty()) {
                notes.put(RETRIED, before.get(REFUSED));
            }
        }
        proven.ifPresent(p -> notes.put(PROVEN, p));
        settled(wanted, actual, progress).ifPresent(pods -> notes.put(SETTLED, String.valueOf(pods)));
        boolean waits = held
                && !tried
                && !notes.containsKey(REFUSED)
                && proven.filter(p -> hash(p).equals(before.get(APPLIED))).isPresent();
        if (waits) {
            notes.put(
                    WAITING,
                    TemplateChange.describe(
                            actual.get().getSpec().getTemplate(),
                            wanted.getSpec().getTemplate()));
        }
        // Who is on trial again stays so until it fails again, or another template is asked for.
        String chosen =
                waits || notes.containsKey(REFUSED) && !notes.containsKey(RETRIED) ? proven.orElse(template) : template;
        notes.put(APPLIED, hash(chosen));
        return new StatefulSetBuilder(wanted)
                .editMetadata()
                .addToAnnotations(notes)
                .endMetadata()
                .editSpec()
                .withTemplate(Serialization.unmarshal(chosen, PodTemplateSpec.class))
                .endSpec()
                .build();
    }

    private static Optional<Integer> settled(
            StatefulSet wanted, Optional<StatefulSet> actual, RolloutProgress progress) {
        boolean now = progress.complete().contains(wanted.getMetadata().getName());
        return actual.flatMap(set -> now ? Optional.ofNullable(set.getSpec().getReplicas()) : settled(set))
                // Pods that go now are new ones when they come back.
                .map(pods -> Math.min(pods, wanted.getSpec().getReplicas()));
    }

    private static int attempts(String refused, String hash) {
        return refused == null || !refused.startsWith(hash + "-")
                ? 0
                : Integer.parseInt(refused.substring(hash.length() + 1));
    }

    static Map<String, String> annotations(StatefulSet set) {
        return Optional.ofNullable(set.getMetadata().getAnnotations()).orElse(Map.of());
    }

    static String hash(String text) {
        return Sha256.hex(text, 5);
    }
}
