package io.redtier.operator.rediscluster.podtemplate;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What {@code spec.podTemplate.spec} may hold: fields that are known to be harmless, and no others, so that a later
 * Kubernetes brings none that nobody has thought about. What Redtier relies on is not among them. Pure.
 */
public final class PodTemplateRules {

    private static final Set<String> POD = Set.of(
            "affinity",
            "automountServiceAccountToken",
            "containers",
            "dnsConfig",
            "hostAliases",
            "imagePullSecrets",
            "initContainers",
            "schedulerName",
            "securityContext",
            "serviceAccountName",
            "volumes");
    private static final Set<String> OWN_CONTAINER =
            Set.of("name", "env", "imagePullPolicy", "securityContext", "volumeMounts");
    private static final Set<String> CONTAINER = Set.of(
            "name",
            "args",
            "command",
            "env",
            "envFrom",
            "image",
            "imagePullPolicy",
            "lifecycle",
            "livenessProbe",
            "ports",
            "readinessProbe",
            "resources",
            "restartPolicy",
            "securityContext",
            "startupProbe",
            "terminationMessagePath",
            "terminationMessagePolicy",
            "volumeMounts",
            "workingDir");
    private static final Set<String> VOLUME =
            Set.of("name", "configMap", "downwardAPI", "emptyDir", "persistentVolumeClaim", "projected", "secret");
    private static final Set<String> PROJECTED = Set.of("configMap", "downwardAPI", "secret", "serviceAccountToken");

    /** Where it is written instead; fields of a container of Redtier by its name. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "tolerations", "spec.scheduling.tolerations",
            "nodeSelector", "spec.scheduling.nodeSelector",
            "priorityClassName", "spec.scheduling.priorityClassName",
            "topologySpreadConstraints", "spec.scheduling.zone",
            "affinity.podAntiAffinity", "spec.scheduling.node",
            "redis.image", "spec.image",
            "redis.resources", "spec.resources",
            "sentinel.image", "spec.image");

    private static final Set<String> OWN_VOLUMES =
            Set.of("config", "auth", "users", "tls", "run", ClusterNames.DATA_VOLUME);
    private static final List<Path> OWN_PATHS =
            List.of(Path.of("/etc/redtier"), Path.of("/run/redtier"), Path.of("/data"));
    private static final Set<String> OWN_VARIABLES = Set.of(
            "POD_IP",
            "POD_UID",
            "CLUSTER_NAME",
            "CLUSTER_UID",
            "REDIS_DIRECTIVES",
            "MEMORY_LIMIT",
            "MAXMEMORY_PERCENT",
            "REDISCLI_AUTH");
    private static final Set<Integer> OWN_PORTS = Set.of(RedisPorts.REDIS, RedisPorts.CLUSTER_BUS, RedisPorts.SENTINEL);

    private final List<Fault> faults = new ArrayList<>();

    private PodTemplateRules() {}

    /** What can't be applied of {@code given}, which may be null; empty when all can. */
    public static List<Fault> faults(PodTemplate given) {
        JsonNode spec = GivenPodSpec.of(given);
        Optional<Fault> unreadable = StrictPodSpec.fault(spec);
        if (unreadable.isPresent()) {
            return List.of(unreadable.get());
        }
        PodTemplateRules rules = new PodTemplateRules();
        rules.pod(spec);
        return List.copyOf(rules.faults);
    }

    private void pod(JsonNode pod) {
        only(POD, pod, "", "");
        only(Set.of("nodeAffinity", "podAffinity"), pod.path("affinity"), "affinity.", "affinity.");
        faults.addAll(SecurityRules.ofPod(pod.path("securityContext")));
        boolean named = !pod.path("serviceAccountName").asText().isEmpty();
        if (pod.path("automountServiceAccountToken").asBoolean() && !named) {
            fault(
                    "automountServiceAccountToken",
                    "a token needs an explicit service account; also set serviceAccountName");
        }
        Set<String> names = new HashSet<>();
        for (String list : List.of("containers", "initContainers")) {
            each(pod.path(list), list, (container, path) -> {
                String name = container.path("name").asText();
                if (!names.add(name)) {
                    fault(path, "another container is already named " + name + "; use another name");
                }
                boolean own = Set.of(Labels.REDIS, Labels.SENTINEL).contains(name);
                if (own && list.equals("initContainers")) {
                    fault(path, "Redtier reserves the container name " + name + "; use another name");
                }
                container(container, path, own);
            });
        }
        each(pod.path("volumes"), "volumes", (volume, path) -> volume(volume, path, named));
    }

    private void container(JsonNode container, String path, boolean own) {
        only(
                own ? OWN_CONTAINER : CONTAINER,
                container,
                path + ".",
                container.path("name").asText() + ".");
        faults.addAll(SecurityRules.ofContainer(container.path("securityContext"), path + ".securityContext"));
        if (own) {
            each(container.path("env"), path + ".env", (variable, at) -> {
                String name = variable.path("name").asText();
                if (OWN_VARIABLES.contains(name) || name.startsWith("REDTIER_")) {
                    fault(at, "Redtier sets " + name + " itself; remove it");
                }
            });
            each(container.path("volumeMounts"), path + ".volumeMounts", (mount, at) -> {
                Path target =
                        Path.of("/").resolve(mount.path("mountPath").asText()).normalize();
                OWN_PATHS.stream()
                        .filter(taken -> taken.startsWith(target) || target.startsWith(taken))
                        .findFirst()
                        .ifPresent(taken -> fault(
                                at + ".mountPath",
                                "Redtier mounts its own files at " + taken + "; use another path, for example /mnt/"
                                        + mount.path("name").asText()));
            });
            return;
        }
        if (container.path("image").asText().isEmpty()) {
            fault(
                    path + ".image",
                    "an additional container needs an image; set one, for example"
                            + " registry.example.com/exporter:1.2");
        }
        each(container.path("ports"), path + ".ports", (port, at) -> {
            if (port.path("hostPort").asInt() != 0 || port.has("hostIP")) {
                fault(at, "host ports are not allowed; remove hostPort and hostIP");
            }
            if (OWN_PORTS.contains(port.path("containerPort").asInt())
                    || Set.of(Labels.REDIS, Labels.SENTINEL)
                            .contains(port.path("name").asText())) {
                fault(at, "Redis already uses this port number or name; use another one");
            }
        });
        hosts(container, path);
    }

    /** Probes are sent from the machine, which reaches more than the pod does. */
    private void hosts(JsonNode node, String path) {
        node.properties().forEach(field -> {
            String at = path + "." + field.getKey();
            if (Set.of("httpGet", "tcpSocket").contains(field.getKey())
                    && !field.getValue().path("host").asText().isEmpty()) {
                fault(at + ".host", "probes and hooks may only connect to the pod itself; remove host");
            }
            hosts(field.getValue(), at);
        });
    }

    private void volume(JsonNode volume, String path, boolean serviceAccount) {
        String name = volume.path("name").asText();
        if (OWN_VOLUMES.contains(name)) {
            fault(path, "Redtier reserves the volume name " + name + "; use another name");
        }
        only(VOLUME, volume, path + ".", "volume.");
        each(volume.at("/projected/sources"), path + ".projected.sources", (source, at) -> {
            only(PROJECTED, source, at + ".", "volume.");
            if (source.has("serviceAccountToken") && !serviceAccount) {
                fault(
                        at + ".serviceAccountToken",
                        "a token needs an explicit service account; also set serviceAccountName");
            }
        });
    }

    private void only(Set<String> allowed, JsonNode node, String path, String place) {
        node.fieldNames().forEachRemaining(field -> {
            if (allowed.contains(field)) {
                return;
            }
            String instead = ELSEWHERE.get(place + field);
            fault(
                    path + field,
                    instead != null
                            ? "use " + instead + " instead"
                            : "Redtier manages this field, or it would exceed the restricted Pod Security Standard or "
                                    + "the permissions of the RedisCluster's author; remove it. Allowed fields: "
                                    + String.join(
                                            ", ", allowed.stream().sorted().toList()));
        });
    }

    private void fault(String path, String message) {
        faults.add(new Fault(path, message));
    }

    private interface Check {
        void accept(JsonNode element, String path);
    }

    private static void each(JsonNode list, String path, Check check) {
        for (int i = 0; i < list.size(); i++) {
            check.accept(list.get(i), path + "[" + i + "]");
        }
    }
}
