package io.redtier.runtime.recording;

import io.redtier.runtime.recording.format.RequestRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the requests of the busiest subjects. Every subject is recorded from its first request. When the memory is full, half of
 * it stays with the highest peaks, and a quarter with the highest rates, so that a new flood survives until its peak shows.
 * Not thread-safe.
 */
final class HeavySubjects {
    /** Runs become longer if fewer subjects would fit. */
    private static final int MIN_SUBJECTS = 100;

    private static final int MIN_RUNS = 16;

    private final int capacity;
    private final long windowMicros;
    private final Map<Long, SubjectRuns> subjects = new HashMap<>();
    private int maxRuns;
    private int size;

    /** @param maxRuns of one subject */
    HeavySubjects(int capacity, int maxRuns, long windowMicros) {
        this.capacity = capacity;
        this.maxRuns = maxRuns;
        this.windowMicros = windowMicros;
    }

    void add(RequestRun request) {
        size += subjects.computeIfAbsent(request.subject(), subject -> new SubjectRuns())
                .add(request, windowMicros, maxRuns);
        if (size > capacity) {
            shrink(request.first());
        }
    }

    private void shrink(long now) {
        List<SubjectRuns> ranked = new ArrayList<>(subjects.values());
        ranked.sort(Comparator.comparingDouble(SubjectRuns::peak).reversed());
        while (maxRuns >= 2 * MIN_RUNS && runsOfFirst(ranked) > capacity / 2) {
            maxRuns /= 2;
            ranked.forEach(subject -> subject.shrinkTo(maxRuns));
        }
        subjects.clear();
        size = 0;
        List<SubjectRuns> rest = keep(ranked, capacity / 2);
        rest.sort(Comparator.comparingDouble(subject -> -subject.rate(now)));
        keep(rest, capacity / 4 * 3);
    }

    private static int runsOfFirst(List<SubjectRuns> ranked) {
        return ranked.stream()
                .limit(MIN_SUBJECTS)
                .mapToInt(subject -> subject.runs().size())
                .sum();
    }

    /** Keeps the first subjects up to a total size, and returns the others. */
    private List<SubjectRuns> keep(List<SubjectRuns> ranked, int total) {
        int kept = 0;
        while (kept < ranked.size() && size + ranked.get(kept).runs().size() <= total) {
            SubjectRuns subject = ranked.get(kept++);
            subjects.put(subject.subject(), subject);
            size += subject.runs().size();
        }
        return ranked.subList(kept, ranked.size());
    }

    List<RequestRun> runs() {
        return subjects.values().stream()
                .flatMap(subject -> subject.runs().stream())
                .toList();
    }
}
