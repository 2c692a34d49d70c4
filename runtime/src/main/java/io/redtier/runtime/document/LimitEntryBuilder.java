package io.redtier.runtime.document;

import java.time.Duration;
import java.util.List;

/**
 * Builds a {@link LimitEntry}, whose documentation describes the settings. The defaults are those of the policy document.
 * The settings are validated when the document is written or used. Not thread-safe.
 */
public final class LimitEntryBuilder {
    private String cluster;
    private String policy = "";
    private String keyPrefix;
    private LimitEntry.Mode mode = LimitEntry.Mode.Enforce;
    private LimitEntry.Algorithm algorithm;
    private LimitEntry.Rate rate;
    private List<LimitEntry.KeyPart> key;
    private LimitEntry.When when = LimitEntry.When.ALWAYS;
    private long cost = 1;
    private LimitEntry.Response response = new LimitEntry.Response(429, LimitEntry.Response.Headers.Draft);
    private LimitEntry.OnRedisFailure onRedisFailure = LimitEntry.OnRedisFailure.Allow;
    private JwtEntry jwt;
    private LimitPlans plans;
    private List<LimitPlans.SubjectOverride> overrides = List.of();
    private QuotaCalendar calendar;
    private Duration lease;
    private LimitEntry.ResponseCost responseCost;
    private LimitEntry.Reservation reservation;

    LimitEntryBuilder() {}

    LimitEntryBuilder(LimitEntry entry) {
        cluster = entry.cluster();
        policy = entry.policy();
        keyPrefix = entry.keyPrefix();
        mode = entry.mode();
        algorithm = entry.algorithm();
        rate = entry.rate();
        key = entry.key();
        when = entry.when();
        cost = entry.cost();
        response = entry.response();
        onRedisFailure = entry.onRedisFailure();
        jwt = entry.jwt();
        plans = entry.plans();
        overrides = entry.overrides();
        calendar = entry.calendar();
        lease = entry.lease();
        responseCost = entry.responseCost();
        reservation = entry.reservation();
    }

    public LimitEntryBuilder cluster(String value) {
        cluster = value;
        return this;
    }

    public LimitEntryBuilder policy(String value) {
        policy = value;
        return this;
    }

    public LimitEntryBuilder keyPrefix(String value) {
        keyPrefix = value;
        return this;
    }

    public LimitEntryBuilder mode(LimitEntry.Mode value) {
        mode = value;
        return this;
    }

    public LimitEntryBuilder algorithm(LimitEntry.Algorithm value) {
        algorithm = value;
        return this;
    }

    public LimitEntryBuilder rate(LimitEntry.Rate value) {
        rate = value;
        return this;
    }

    public LimitEntryBuilder key(List<LimitEntry.KeyPart> value) {
        key = value;
        return this;
    }

    public LimitEntryBuilder when(LimitEntry.When value) {
        when = value;
        return this;
    }

    public LimitEntryBuilder cost(long value) {
        cost = value;
        return this;
    }

    public LimitEntryBuilder response(LimitEntry.Response value) {
        response = value;
        return this;
    }

    public LimitEntryBuilder onRedisFailure(LimitEntry.OnRedisFailure value) {
        onRedisFailure = value;
        return this;
    }

    public LimitEntryBuilder jwt(JwtEntry value) {
        jwt = value;
        return this;
    }

    public LimitEntryBuilder plans(LimitPlans value) {
        plans = value;
        return this;
    }

    public LimitEntryBuilder overrides(List<LimitPlans.SubjectOverride> value) {
        overrides = value;
        return this;
    }

    public LimitEntryBuilder calendar(QuotaCalendar value) {
        calendar = value;
        return this;
    }

    public LimitEntryBuilder lease(Duration value) {
        lease = value;
        return this;
    }

    public LimitEntryBuilder responseCost(LimitEntry.ResponseCost value) {
        responseCost = value;
        return this;
    }

    public LimitEntryBuilder reservation(LimitEntry.Reservation value) {
        reservation = value;
        return this;
    }

    public LimitEntry build() {
        return new LimitEntry(
                cluster,
                policy,
                keyPrefix,
                mode,
                algorithm,
                rate,
                key,
                when,
                cost,
                response,
                onRedisFailure,
                jwt,
                plans,
                overrides,
                calendar,
                lease,
                responseCost,
                reservation);
    }
}
