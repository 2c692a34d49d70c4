package io.redtier.compiler.injection;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a pod's annotations ask of the sidecar's local API. Invalid job settings turn the delivery off, so that the pod
 * still starts. The result is the same before and after the injection. Immutable.
 *
 * @param queues     whose jobs the app receives
 * @param jobPort    null for the port that the sidecar intercepts
 * @param pathPrefix null for none
 * @param mistakes   each with its remedy
 */
public record LocalApiAnnotations(
        boolean enabled, List<String> queues, Integer jobPort, String pathPrefix, List<String> mistakes) {
    static final String API = "redtier.io/api";

    public static final String QUEUES = "redtier.io/job-queues";
    private static final String JOB_PORT = "redtier.io/job-port";
    private static final String PATH_PREFIX = "redtier.io/job-path-prefix";

    /** For a pod without an intercepted port. The clients and the library chart have the same default. */
    private static final int DEFAULT_JOB_PORT = 15903;

    private static final Pattern QUEUE = Pattern.compile("[a-z0-9-]{1,63}");
    private static final Pattern PREFIX = Pattern.compile("(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*){1,16}");
    private static final Set<Integer> SIDECAR_PORTS =
            Set.of(SidecarNames.PROXY_PORT, SidecarNames.MANAGEMENT_PORT, SidecarNames.API_PORT);

    /** Returns whether a pod asks for the API. Receiving jobs implies it. */
    static boolean isEnabled(Pod pod) {
        Map<String, String> annotations = annotations(pod);
        return "true".equals(annotations.get(API)) || !queues(annotations).isEmpty();
    }

    public static LocalApiAnnotations of(Pod pod) {
        Map<String, String> annotations = annotations(pod);
        List<String> mistakes = new ArrayList<>();
        List<String> queues = queues(annotations);
        boolean proxied = PortRedirection.of(pod).port() != null;
        Integer port = port(annotations.getOrDefault(JOB_PORT, proxied ? "" : Integer.toString(DEFAULT_JOB_PORT)));
        if (!queues.isEmpty()) {
            jobMistakes(annotations, proxied).forEach(mistake -> mistakes.add(mistake + "; no jobs are delivered"));
        }
        List<String> delivered = mistakes.isEmpty() ? queues : List.of();
        if (!Set.of("true", "false").contains(annotations.getOrDefault(API, "false"))) {
            mistakes.add("annotation " + API + " is \"" + annotations.get(API) + "\"; use \"true\" or \"false\"");
        }
        if (queues.isEmpty() && (annotations.containsKey(JOB_PORT) || annotations.containsKey(PATH_PREFIX))) {
            mistakes.add(
                    "annotation " + QUEUES + " is missing, so no jobs are delivered; set it to the names of queues");
        }
        if (isEnabled(pod) && !proxied && !annotations.containsKey(PortRedirection.PORT) && hasOtherPort(pod, port)) {
            mistakes.add(
                    "the sidecar intercepts no port, so limits and caches do not apply to incoming requests; name the"
                            + " port that Services target, or set the annotation " + PortRedirection.PORT + ": none");
        }
        return new LocalApiAnnotations(
                isEnabled(pod), delivered, port, annotations.get(PATH_PREFIX), List.copyOf(mistakes));
    }

    private static List<String> jobMistakes(Map<String, String> annotations, boolean proxied) {
        List<String> mistakes = new ArrayList<>();
        if (!queues(annotations).stream().allMatch(QUEUE.asMatchPredicate())) {
            mistakes.add("annotation " + QUEUES + " is \"" + annotations.get(QUEUES)
                    + "\"; use names of queues, separated by commas");
        }
        String port = annotations.get(JOB_PORT);
        if (port == null && proxied && "H2c".equals(annotations.get(SidecarAnnotations.APP_PROTOCOL))) {
            mistakes.add("annotation " + JOB_PORT
                    + " is missing; set it to the port on which the app receives jobs by HTTP/1.1");
        } else if (port != null && port(port) == null) {
            mistakes.add("annotation " + JOB_PORT + " is \"" + port
                    + "\"; use the number of a port that the app listens on");
        }
        String prefix = annotations.get(PATH_PREFIX);
        if (prefix != null && !PREFIX.matcher(prefix).matches()) {
            mistakes.add("annotation " + PATH_PREFIX + " is \"" + prefix
                    + "\"; use a path such as /shop, without a final /");
        }
        return mistakes;
    }

    private static Integer port(String text) {
        int number = text != null && text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        return number < 1 || number > 65_535 || SIDECAR_PORTS.contains(number) ? null : number;
    }

    private static boolean hasOtherPort(Pod pod, Integer jobPort) {
        return PortRedirection.appContainers(pod).stream()
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getProtocol() == null || port.getProtocol().equals("TCP"))
                .anyMatch(port -> !Objects.equals(port.getContainerPort(), jobPort));
    }

    private static List<String> queues(Map<String, String> annotations) {
        return Stream.of(annotations.getOrDefault(QUEUES, "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private static Map<String, String> annotations(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
    }
}
