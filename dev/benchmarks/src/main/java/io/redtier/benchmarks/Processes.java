package io.redtier.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** The programs of a benchmark, each a process of its own that answers on a loopback port. They end with this one. To be closed. */
public final class Processes implements AutoCloseable {
    private static final int ATTEMPTS = 30_000;

    private final Path folder;
    private final Deque<Process> running = new ArrayDeque<>();

    /** @param folder for what they print */
    public Processes(Path folder) {
        this.folder = folder;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** A command of the Java that runs this. */
    public static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(List.of(arguments));
        return command;
    }

    /** A port that nobody has at the moment. */
    public static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Most memory that a process has had at a time, MiB. */
    public static double peakMebibytes(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("[^0-9]", "")) / 1024)
                .findFirst()
                .orElse(Double.NaN);
    }

    /**
     * Starts a program and waits until it accepts connections.
     *
     * @param answers the port on which it does when it is ready
     * @return its process id
     * @throws IOException if it ends before, with what it has printed
     */
    public long start(String name, int answers, Map<String, String> environment, List<String> command)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(name).toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        synchronized (running) {
            running.push(process);
        }
        for (int i = 0; i < ATTEMPTS && process.isAlive(); i++) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), answers)) {
                return process.pid();
            } catch (IOException e) {
                Pause.millis(10);
            }
        }
        throw new IOException(name + " does not answer: " + Files.readString(log(name)));
    }

    /** What a program has printed. */
    public Path log(String name) {
        return folder.resolve(name + ".log");
    }

    @Override
    public void close() {
        List<Process> all;
        synchronized (running) {
            all = List.copyOf(running);
        }
        all.forEach(Process::destroy);
        all.forEach(process -> process.onExit().join());
    }
}
