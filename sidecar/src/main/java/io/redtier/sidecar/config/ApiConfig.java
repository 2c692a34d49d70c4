package io.redtier.sidecar.config;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Settings of the local API and of the delivery of jobs, from the environment. Immutable.
 *
 * @param port          {@code REDTIER_API_PORT}, on 127.0.0.1; 0 takes any free one
 * @param jobQueues     the queues whose jobs the app receives; {@code REDTIER_JOB_QUEUES}, separated by commas
 * @param jobPort       where the app receives jobs; {@code REDTIER_JOB_PORT}, default {@code REDTIER_APP_PORT}
 * @param jobPathPrefix comes before the path of deliveries; {@code REDTIER_JOB_PATH_PREFIX}, default none
 * @param jobToken      the secret that each delivery carries; {@code REDTIER_JOB_TOKEN}
 */
public record ApiConfig(int port, List<String> jobQueues, int jobPort, String jobPathPrefix, String jobToken) {
    static final String PORT = "REDTIER_API_PORT";

    private static final Pattern QUEUE = Pattern.compile("[a-z0-9-]{1,63}");
    private static final Pattern PREFIX = Pattern.compile("(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)*");
    private static final Pattern TOKEN = Pattern.compile("[!-~]{16,}");

    /** Returns null if the API is off. */
    static ApiConfig read(SidecarConfig.Reader read) {
        List<String> queues = Stream.of(read.text("REDTIER_JOB_QUEUES", "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        if (queues.isEmpty()) {
            return read.text(PORT, "").isEmpty() ? null : new ApiConfig(read.port(PORT, "", 0), queues, 0, "", "");
        }
        ApiConfig config = new ApiConfig(
                read.port(PORT, "", 0),
                queues,
                read.port("REDTIER_JOB_PORT", read.text("REDTIER_APP_PORT", ""), 1),
                read.text("REDTIER_JOB_PATH_PREFIX", ""),
                read.text("REDTIER_JOB_TOKEN", ""));
        config.checkJobs(read.problems());
        return config;
    }

    private void checkJobs(List<String> problems) {
        jobQueues.stream()
                .filter(name -> !QUEUE.matcher(name).matches())
                .forEach(name -> problems.add(
                        "REDTIER_JOB_QUEUES has \"" + name + "\"; use names of queues, separated by commas"));
        if (!PREFIX.matcher(jobPathPrefix).matches()) {
            problems.add("REDTIER_JOB_PATH_PREFIX is \"" + jobPathPrefix
                    + "\"; use a path such as /shop, without a final /");
        }
        if (!TOKEN.matcher(jobToken).matches()) {
            problems.add(
                    "REDTIER_JOB_TOKEN is missing or invalid; use a random string of at least 16 visible ASCII characters");
        }
    }

    /** The proxy must not lead to the API, and jobs must not go to the sidecar itself. */
    void checkPorts(SidecarConfig sidecar, List<String> problems) {
        List<Integer> own = sidecar.hasProxy()
                ? List.of(sidecar.managementPort(), sidecar.listenPort())
                : List.of(sidecar.managementPort());
        if (port != 0 && (port == sidecar.appPort() || port == jobPort || own.contains(port))) {
            problems.add(PORT + " is " + port + ", which the app or the sidecar already uses; use another port");
        }
        if (!jobQueues.isEmpty() && own.contains(jobPort)) {
            problems.add(
                    "REDTIER_JOB_PORT is " + jobPort + ", a port of the sidecar; use the port that the app listens on");
        }
    }

    @Override
    public String toString() {
        return "ApiConfig[port=" + port + ", jobQueues=" + jobQueues + ", jobPort=" + jobPort + "]";
    }
}
