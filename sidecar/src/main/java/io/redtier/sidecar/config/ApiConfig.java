package io.redtier.sidecar.config;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Settings of the local API and of the delivery of jobs, from the environment. Immutable.
 *
 * @param host          {@code REDTIER_API_HOST}, default 127.0.0.1; any other address needs a token
 * @param port          {@code REDTIER_API_PORT}; 0 takes any free one
 * @param token         the secret that each call must carry; {@code REDTIER_API_TOKEN}, default none
 * @param jobQueues     the queues whose jobs the app receives; {@code REDTIER_JOB_QUEUES}, separated by commas
 * @param jobPort       where the app receives jobs; {@code REDTIER_JOB_PORT}, default {@code REDTIER_APP_PORT}
 * @param jobPathPrefix comes before the path of deliveries; {@code REDTIER_JOB_PATH_PREFIX}, default none
 * @param jobToken      the secret that each delivery carries; {@code REDTIER_JOB_TOKEN}
 * @param gracePeriod   the pod's termination grace period; {@code REDTIER_GRACE_PERIOD}, default 1h
 */
public record ApiConfig(
        String host,
        int port,
        String token,
        List<String> jobQueues,
        int jobPort,
        String jobPathPrefix,
        String jobToken,
        Duration gracePeriod) {
    static final String PORT = "REDTIER_API_PORT";

    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|[0-9A-Fa-f.]*:[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");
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
        if (queues.isEmpty()
                && read.text(PORT, "").isEmpty()
                && read.text("REDTIER_API_HOST", "").isEmpty()) {
            return null;
        }
        String host = read.text("REDTIER_API_HOST", LOOPBACK);
        String token = read.text("REDTIER_API_TOKEN", "");
        checkAccess(host, token, read.problems());
        if (queues.isEmpty()) {
            return new ApiConfig(host, read.port(PORT, "", 0), token, queues, 0, "", "", Duration.ZERO);
        }
        ApiConfig config = new ApiConfig(
                host,
                read.port(PORT, "", 0),
                token,
                queues,
                read.port("REDTIER_JOB_PORT", read.text("REDTIER_APP_PORT", ""), 1),
                read.text("REDTIER_JOB_PATH_PREFIX", ""),
                read.text("REDTIER_JOB_TOKEN", ""),
                read.duration("REDTIER_GRACE_PERIOD", "1h"));
        config.checkJobs(read.problems());
        return config;
    }

    private static void checkAccess(String host, String token, List<String> problems) {
        if (!HOST.matcher(host).matches()) {
            problems.add("REDTIER_API_HOST is \"" + host + "\"; use an address without a port, such as 0.0.0.0");
        }
        if (token.isEmpty() ? !host.equals(LOOPBACK) : !TOKEN.matcher(token).matches()) {
            problems.add("REDTIER_API_TOKEN is "
                    + (token.isEmpty() ? "required if REDTIER_API_HOST is not " + LOOPBACK : "invalid")
                    + "; use a random string of at least 16 visible ASCII characters");
        }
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
        if (!jobQueues.isEmpty() && own.contains(jobPort) && !sidecar.isAppOnAnotherHost()) {
            problems.add(
                    "REDTIER_JOB_PORT is " + jobPort + ", a port of the sidecar; use the port that the app listens on");
        }
    }

    @Override
    public String toString() {
        return "ApiConfig[host=" + host + ", port=" + port + ", jobQueues=" + jobQueues + ", jobPort=" + jobPort + "]";
    }
}
