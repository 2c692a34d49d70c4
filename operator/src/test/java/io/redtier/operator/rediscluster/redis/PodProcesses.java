package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Kills the background processes of {@link LocalPods}, which a container runtime would kill with their container. */
final class PodProcesses {
    private PodProcesses() {}

    /** Kills all processes that have inherited this {@code NAME=value}, including those that they start meanwhile. */
    static void killAllWith(String variable) {
        eventually("all processes with " + variable + " have exited")
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .until(() -> {
                    List<ProcessHandle> running = ProcessHandle.allProcesses()
                            .filter(process -> environment(process).contains(variable + "\0"))
                            .toList();
                    running.forEach(ProcessHandle::destroyForcibly);
                    return running.isEmpty();
                });
    }

    private static String environment(ProcessHandle process) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/" + process.pid(), "environ")), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // The process has exited, or belongs to another user.
            return "";
        }
    }
}
