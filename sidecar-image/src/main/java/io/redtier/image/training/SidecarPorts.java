package io.redtier.image.training;

import java.io.BufferedReader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ports that a sidecar chose itself. Another process could take a port that was chosen for it in advance. */
record SidecarPorts(int proxy, int management) {
    private static final Pattern LISTENING = Pattern.compile("listening on \\S+:(\\d+) .* metrics on port (\\d+)");
    private static final int TIMEOUT_MINUTES = 5;

    /** Waits for the line that names the ports. A thread passes every line to {@code output} until the log ends. */
    static SidecarPorts fromLog(BufferedReader log, Consumer<String> output) throws InterruptedException {
        CompletableFuture<SidecarPorts> ports = new CompletableFuture<>();
        Runnable reader = () -> {
            try {
                log.lines().forEach(line -> {
                    output.accept(line);
                    Matcher found = LISTENING.matcher(line);
                    if (found.find()) {
                        ports.complete(
                                new SidecarPorts(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))));
                    }
                });
            } finally {
                ports.completeExceptionally(new IllegalStateException("the sidecar has exited"));
            }
        };
        new Thread(reader, "sidecar-log").start();
        try {
            return ports.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the sidecar did not become ready for the training run; see its log", e);
        }
    }
}
