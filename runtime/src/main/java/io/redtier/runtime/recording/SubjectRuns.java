package io.redtier.runtime.recording;

import io.redtier.runtime.recording.format.RequestRun;
import java.util.ArrayList;
import java.util.List;

/** The requests of one subject. They keep their exact times until there are too many, and then merge into runs. Not thread-safe. */
final class SubjectRuns {
    private static final long SHORTEST_RUN_MICROS = 1_000;

    private List<RequestRun> runs = new ArrayList<>(1);
    private long runMicros = -1;
    private long requests;
    private long windowEnd;
    private double windowCost;
    private double peak;

    /** Adds a request, and returns by how much the number of runs has grown. */
    int add(RequestRun request, long windowMicros, int maxRuns) {
        if (request.first() >= windowEnd) {
            windowEnd = request.first() + windowMicros;
            windowCost = 0;
        }
        windowCost += (double) request.cost();
        peak = Math.max(peak, windowCost);
        requests++;
        int before = runs.size();
        append(request);
        shrinkTo(maxRuns);
        return runs.size() - before;
    }

    private void append(RequestRun run) {
        int last = runs.size() - 1;
        if (last >= 0 && runMicros > 0 && run.last() - runs.get(last).first() <= runMicros) {
            runs.set(last, runs.get(last).plus(run));
        } else {
            runs.add(run);
        }
    }

    /** Doubles the length of runs until they fit. A pause that is longer than a run stays visible. */
    void shrinkTo(int maxRuns) {
        while (runs.size() > maxRuns) {
            runMicros = Math.max(SHORTEST_RUN_MICROS, 2 * runMicros);
            List<RequestRun> shorter = runs;
            runs = new ArrayList<>();
            shorter.forEach(this::append);
        }
    }

    List<RequestRun> runs() {
        return runs;
    }

    long subject() {
        return runs.get(0).subject();
    }

    /** Returns the highest cost within one window. */
    double peak() {
        return peak;
    }

    /** Returns the requests per µs that have followed the first. */
    double rate(long now) {
        return (requests - 1.0) / (double) Math.max(1, now - runs.get(0).first());
    }
}
