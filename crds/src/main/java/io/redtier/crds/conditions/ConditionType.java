package io.redtier.crds.conditions;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.Reason.Actor;
import io.redtier.crds.conditions.StatusCondition.Truth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.Getter;
import lombok.experimental.Accessors;

/** A condition type and its reasons. Only the declarations in this package can change it. */
@Accessors(fluent = true)
@Getter
public final class ConditionType {

    private final String name;
    private final String description;
    private final Truth good;
    private final Map<String, Reason> reasons = new LinkedHashMap<>();
    private Optional<ConditionType> inheritsFrom = Optional.empty();
    private Actor waitsFor = Actor.NOBODY;
    private boolean isInformational;
    private boolean isDegrading;

    private ConditionType(String name, Truth good, String description) {
        this.name = name;
        this.good = good;
        this.description = description;
    }

    static ConditionType goodIfTrue(String name, String description) {
        return new ConditionType(name, Truth.TRUE, description);
    }

    static ConditionType badIfTrue(String name, String description) {
        return new ConditionType(name, Truth.FALSE, description);
    }

    /** The plugin never lists this condition, because it repeats another condition or reflects a choice. */
    ConditionType unlisted() {
        isInformational = true;
        return this;
    }

    /** The bad status requires action by the user, unless the reason waits for something else. */
    ConditionType blocking() {
        waitsFor = Actor.USER;
        return this;
    }

    /** The bad status makes the object Degraded in Argo CD. */
    ConditionType degrades() {
        isDegrading = true;
        return this;
    }

    /** The bad status can also have the reasons of {@code other}. */
    ConditionType inheriting(ConditionType other) {
        inheritsFrom = Optional.of(other);
        return this;
    }

    /** Declares a reason that neither the plugin nor an Event reports. */
    Reason isTrue(String reason, String meaning) {
        return add(new Reason(this, reason, Truth.TRUE, false, meaning));
    }

    /** Declares a reason that neither the plugin nor an Event reports. */
    Reason isFalse(String reason, String meaning) {
        return add(new Reason(this, reason, Truth.FALSE, false, meaning));
    }

    /** Declares a reason that the plugin lists. */
    Reason isUnknown(String reason, String meaning) {
        return add(new Reason(this, reason, Truth.UNKNOWN, true, meaning));
    }

    /** Declares a reason of the bad status, which the plugin lists. */
    Reason problem(String reason, String meaning) {
        return add(new Reason(this, reason, bad(), true, meaning));
    }

    /** Declares a {@link #problem} that also causes a Warning Event. */
    Reason warning(String reason, String meaning) {
        return problem(reason, meaning).event(EventReason.warning(reason, meaning));
    }

    private Reason add(Reason reason) {
        reasons.put(reason.name(), reason);
        return reason;
    }

    public Truth bad() {
        return good == Truth.TRUE ? Truth.FALSE : Truth.TRUE;
    }

    public List<Reason> reasons() {
        return List.copyOf(reasons.values());
    }

    /** Returns the declared or inherited reason; empty if only another version knows it. */
    public Optional<Reason> reason(String reason) {
        return Optional.ofNullable(reasons.get(reason)).or(() -> inheritsFrom.flatMap(other -> other.reason(reason)));
    }

    /** Returns this condition with the bad status. The reason may be inherited. */
    public StatusCondition because(Reason reason, String message) {
        return new StatusCondition(name, bad(), reason.name(), message);
    }

    /** Returns the reason of Warning Events that are named after this condition. */
    public EventReason asEvent() {
        return EventReason.warning(name, description);
    }

    /** Returns the condition of this type in a status, whose list may be null. */
    public Optional<Condition> findIn(List<Condition> conditions) {
        return Stream.ofNullable(conditions)
                .flatMap(List::stream)
                .filter(condition -> name.equals(condition.getType()))
                .findFirst();
    }

    public boolean isTrueIn(List<Condition> conditions) {
        return findIn(conditions).map(Condition::getStatus).equals(Optional.of("True"));
    }
}
