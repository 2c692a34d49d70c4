package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import java.util.List;
import lombok.Data;

/** One rate limit. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.algorithm == 'TokenBucket' || !has(self.rate.burst)",
        message = "burst applies only to TokenBucket; remove burst, or set algorithm: TokenBucket",
        messageExpression =
                "'burst applies only to TokenBucket; remove burst, or set algorithm: TokenBucket instead of ' + self.algorithm",
        fieldPath = ".rate.burst")
@ValidationRule(
        value = "self.algorithm == 'LeakyBucket' || !has(self.rate.queueSize)",
        message = "queueSize applies only to LeakyBucket; remove queueSize, or set algorithm: LeakyBucket",
        messageExpression =
                "'queueSize applies only to LeakyBucket; remove queueSize, or set algorithm: LeakyBucket instead of ' + "
                        + "self.algorithm",
        fieldPath = ".rate.queueSize")
@ValidationRule(
        value = "self.algorithm != 'SlidingWindowLog' || self.rate.limit <= 100000",
        message =
                "SlidingWindowLog stores 27 bytes per request; use a limit of at most 100000 (2700 kB per key), or set "
                        + "algorithm: SlidingWindowCounter",
        messageExpression =
                "'SlidingWindowLog stores every request, here up to %d kB per key; use a limit of at most 100000, or set algorithm: SlidingWindowCounter'.format([(self.rate.limit * 27 + 999) / 1000])",
        fieldPath = ".rate.limit")
@ValidationRule(
        value =
                "!has(self.cost) || self.rate.limit < 1 || self.cost <= (has(self.rate.queueSize) ? self.rate.queueSize + 1 : has(self.rate.burst) ? self.rate.burst : self.rate.limit)",
        message = "a request with this cost can never be allowed; use at most rate.burst, or rate.queueSize + 1, or "
                + "rate.limit if neither is set",
        messageExpression =
                "has(self.rate.queueSize) ? 'a request of cost %d can never be allowed; use a cost of at most %d, or raise rate.queueSize'.format([self.cost, self.rate.queueSize + 1]) : has(self.rate.burst) ? 'a request of cost %d can never be allowed; use a cost of at most %d, or raise rate.burst'.format([self.cost, self.rate.burst]) : 'a request of cost %d can never be allowed; use a cost of at most %d, or raise rate.limit'.format([self.cost, self.rate.limit])",
        fieldPath = ".cost")
@ValidationRule(
        value = "!self.key.exists(k, k.from == 'PathTemplate') || (has(self.when) && has(self.when.paths))",
        message =
                "from: PathTemplate requires patterns in when.paths; set them, for example when: {paths: [\"/users/{id}\"]}",
        fieldPath = ".key")
@ValidationRule(
        value =
                "has(self.rate.window) || self.algorithm in ['CalendarWindow', 'Concurrency'] || has(self.calendar) || has(self.lease)",
        message =
                "this algorithm requires a window; set it, for example window: 1m, or set algorithm: Concurrency to limit requests in flight",
        fieldPath = ".rate.window")
@ValidationRule(
        value = "!has(self.rate.window) || !(self.algorithm == 'CalendarWindow' || self.algorithm == 'Concurrency')",
        message = "CalendarWindow and Concurrency have no window; remove it",
        fieldPath = ".rate.window")
@ValidationRule(
        value = "has(self.calendar) == (self.algorithm == 'CalendarWindow')",
        message =
                "calendar and algorithm: CalendarWindow belong together; set both, for example with calendar: {period: Month}",
        fieldPath = ".calendar")
@ValidationRule(
        value = "!has(self.lease) || self.algorithm == 'Concurrency'",
        message = "lease applies only to Concurrency; remove lease, or set algorithm: Concurrency",
        fieldPath = ".lease")
@ValidationRule(
        value = "self.algorithm != 'Concurrency' || !has(self.cost) || self.cost == 1",
        message = "a request takes one permit of a Concurrency limit; remove cost",
        fieldPath = ".cost")
@ValidationRule(
        value = "!has(self.responseCost) || (self.algorithm != 'Concurrency' && !has(self.rate.queueSize))",
        message = "responseCost does not apply to Concurrency or to a queue; remove it, or set algorithm: TokenBucket",
        fieldPath = ".responseCost")
@ValidationRule(
        value =
                "!has(self.reservation) || (self.algorithm != 'SlidingWindowLog' && self.algorithm != 'Concurrency' && !has(self.rate.queueSize))",
        message =
                "reservation does not apply to SlidingWindowLog, Concurrency or a queue; remove it, or set algorithm: TokenBucket",
        fieldPath = ".reservation")
@ValidationRule(
        value = "!has(self.reservation) || !has(self.responseCost)",
        message = "reservation cannot be combined with responseCost; remove one of them",
        fieldPath = ".reservation")
@ValidationRule(
        value =
                "!has(self.when) || !has(self.when.statuses) || (self.algorithm != 'Concurrency' && !has(self.rate.queueSize))",
        message = "Concurrency and queues cannot refund a request; remove statuses, or set algorithm: SlidingWindowLog",
        fieldPath = ".when.statuses")
@ValidationRule(
        value = "!has(self.when) || !has(self.when.statuses) || !(has(self.reservation) || has(self.responseCost))",
        message = "statuses cannot be combined with reservation or responseCost; remove one of them",
        fieldPath = ".when.statuses")
@Data
public class LimitSpec {

    @JsonPropertyDescription(
            "FixedWindow: one counter per window, which starts with the first request. SlidingWindowLog: exact for "
                    + "any interval, and stores every request. SlidingWindowCounter: nearly exact, using two counters. "
                    + "TokenBucket: a bucket that refills at a constant rate and allows bursts. LeakyBucket: a bucket that "
                    + "drains at a constant rate; with queueSize, requests wait for their turn. "
                    + "CalendarWindow: a quota for each day or month of calendar. Concurrency: a maximum number of requests in flight, across all instances. Default: SlidingWindowCounter.")
    @Default("SlidingWindowCounter")
    private LimitAlgorithm algorithm;

    @JsonPropertyDescription("The number of requests allowed per time window.")
    @Required
    private Rate rate;

    @JsonPropertyDescription(
            "The parts of the rate limit key, for example the header X-User-Id. Each distinct combination of values "
                    + "has its own counter.")
    @Required
    @Size(min = 1, max = 4)
    private List<KeyPart> key;

    @JsonPropertyDescription(
            "Which requests the limit applies to. A request must match all fields that are set. Default: all requests.")
    private RequestMatch when;

    @JsonPropertyDescription(
            "How much of the limit one request consumes. With responseCost, this is the minimum. Default: 1.")
    @Min(1)
    @Max(1000000)
    @Default("1")
    private Integer cost;

    @JsonPropertyDescription("The response to a rejected request.")
    @Default("{}")
    private LimitResponse response;

    @JsonPropertyDescription(
            "Other rates by plan, such as free and pro. All plans share the window and the counters, so a subject that changes plans keeps its usage.")
    private LimitPlans plans;

    @JsonPropertyDescription(
            "A plan or a rate for named subjects, at most 10000 in total. An override takes precedence over the plan of a request.")
    @Size(max = 10000)
    private List<LimitOverride> overrides;

    @JsonPropertyDescription("The periods of the quota. Required for CalendarWindow.")
    private QuotaCalendar calendar;

    @JsonPropertyDescription(
            "How long a permit of a Concurrency limit lasts without renewal. Instances renew the permits of running requests, so this is the time after which the permits of a killed pod return. At least 3s. Default: 15s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('3s')",
            message = "use a duration of at least 3s, such as 15s or 1m")
    private String lease;

    @JsonPropertyDescription(
            "Charges the cost that the app reports in its response, such as the tokens of a language model. The cost can exceed the limit; the subject then has to wait.")
    private ResponseCost responseCost;

    @JsonPropertyDescription(
            "Lets each instance reserve batches of tokens for busy subjects, and decide without a round trip to Redis. The limit is never exceeded, but a subject can be rejected slightly early. Set {} to enable it. Default: Redis counts every request.")
    private LimitReservation reservation;
}
