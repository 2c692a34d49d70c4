package io.redtier.sample.page;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The answers to requests that were sent together, from whichever instances gave them.
 *
 * @param requests   how many were sent
 * @param queries    how many database queries they caused
 * @param cached     whether the cache answered all of them
 * @param millis     from the first request to the last answer
 * @param slowest    the longest that one took once it was sent, ms
 * @param retryAfter the longest wait that an answer asked for, in seconds; 0 without one
 * @param statuses   how many were answered with each HTTP status; 0: not at all
 * @param sources    where products came from, as {@code X-Cache} says
 */
record Round(
        int requests,
        int queries,
        boolean cached,
        long millis,
        long slowest,
        int retryAfter,
        Map<String, Integer> statuses,
        Map<String, Integer> sources) {

    /** One answer. Its source is empty if it has no product. */
    record Answer(int status, String source, int queries, int retryAfter, long millis) {
        static final Answer NONE = new Answer(0, "", 0, 0, 0);
    }

    static Round of(List<Answer> answers, long millis) {
        Map<String, Integer> statuses = new TreeMap<>();
        Map<String, Integer> sources = new TreeMap<>();
        for (Answer answer : answers) {
            statuses.merge(Integer.toString(answer.status()), 1, Integer::sum);
            if (!answer.source().isEmpty()) {
                sources.merge(answer.source(), 1, Integer::sum);
            }
        }
        return new Round(
                answers.size(),
                answers.stream().mapToInt(Answer::queries).sum(),
                sources.getOrDefault("hit", 0) == answers.size(),
                millis,
                answers.stream().mapToLong(Answer::millis).max().orElse(0),
                answers.stream().mapToInt(Answer::retryAfter).max().orElse(0),
                statuses,
                sources);
    }
}
