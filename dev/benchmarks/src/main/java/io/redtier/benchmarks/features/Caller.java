package io.redtier.benchmarks.features;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A process that makes the calls of one interface. It first prints the names of its rows, separated by tabs. The line
 * {@code SIDE COUNT} prepares a turn, and the next line runs it; it answers both. Row n has the sides 2n for Redtier and
 * 2n + 1 for the peer.
 */
final class Caller implements AutoCloseable {
    /** Distinguishes answers from the log lines of a framework. */
    static final String ANSWER = "answer:";

    private final Process process;
    private final Path log;
    private final BufferedReader answers;
    private final BufferedWriter requests;
    private final List<String> rows;
    private String task = "its start";

    Caller(List<String> command, Map<String, String> environment, Path log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
        builder.environment().putAll(environment);
        this.log = log;
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        answers = process.inputReader();
        requests = process.outputWriter();
        rows = List.of(answer().split("\t", -1));
    }

    List<String> rows() {
        return rows;
    }

    long pid() {
        return process.pid();
    }

    void prepare(int side, int count) throws IOException {
        task = (side % 2 == 0 ? "Redtier" : "the peer") + "'s side of " + rows.get(side / 2);
        request(side + " " + count);
    }

    void run() throws IOException {
        request("run");
    }

    /** Returns the CPU time of all threads of the programs that the caller has run to their end. */
    long nanosOfPrograms() throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid() + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        // cutime and cstime, in ticks of 10 ms.
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) * 10_000_000;
    }

    private void request(String line) throws IOException {
        requests.write(line + "\n");
        requests.flush();
        answer();
    }

    private String answer() throws IOException {
        StringBuilder output = new StringBuilder();
        for (String line = answers.readLine(); line != null; line = answers.readLine()) {
            if (line.startsWith(ANSWER)) {
                return line.substring(ANSWER.length());
            }
            output.append(line).append('\n');
        }
        throw new IOException("the caller has exited in " + task + ":\n" + output + Files.readString(log));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
