package io.redtier.benchmarks.features;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The rows of a caller in Java. It runs them as {@link Caller} requests. */
public final class Rows {
    /** Does the measured work, and throws if the outcome is not the expected one. */
    public interface Call {
        void run(int index) throws Exception;
    }

    /** Fills an empty Redis for a turn of {@code count} calls. This is not measured. */
    public interface Side {
        Call prepare(int count) throws Exception;
    }

    /** Prepares one call of a turn, and returns it. */
    interface Step {
        Call prepare(int index) throws Exception;
    }

    private final String peer;
    private final List<String> names = new ArrayList<>();
    private final List<Side> sides = new ArrayList<>();

    public Rows(String peer) {
        this.peer = peer;
    }

    public static void require(boolean expected) {
        if (!expected) {
            throw new IllegalStateException("a call did not have the expected outcome");
        }
    }

    /** Returns a side whose calls each need their own preparation. */
    static Side each(Step step) {
        return count -> {
            List<Call> calls = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                calls.add(step.prepare(i));
            }
            return i -> calls.get(i).run(i);
        };
    }

    /** Returns a text such as "1 key" or "10,000 keys". */
    public static String amount(int count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    public void add(String name, Side ours, Side theirs) {
        add(name, peer, ours, theirs);
    }

    public void add(String name, String peer, Side ours, Side theirs) {
        names.add(name + " / " + peer);
        sides.addAll(List.of(ours, theirs));
    }

    /** Answers requests until the input ends. */
    public void serve() throws Exception {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.out.println(Caller.ANSWER + String.join("\t", names));
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            String[] numbers = request.split(" ", 2);
            int count = Integer.parseInt(numbers[1]);
            Call call = sides.get(Integer.parseInt(numbers[0])).prepare(count);
            System.out.println(Caller.ANSWER);
            requests.readLine();
            for (int i = 0; i < count; i++) {
                call.run(i);
            }
            System.out.println(Caller.ANSWER);
        }
    }
}
