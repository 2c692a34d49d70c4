package io.redtier.operator.rediscluster.podtemplate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the Pod Security level restricted lets a security context say. Pure. */
final class SecurityRules {

    private static final String ANY_BUT_ROOT =
            "root is not allowed; use another user, or set userId: FromCluster in spec.podTemplate";

    private static final Predicate<JsonNode> NOT_ROOT = user -> user.asLong() != 0;
    private static final Predicate<JsonNode> ANY = value -> true;

    private record Rule(Predicate<JsonNode> allows, String otherwise) {}

    private static final Map<String, Rule> COMMON = Map.of(
            "runAsUser", new Rule(NOT_ROOT, ANY_BUT_ROOT),
            "runAsGroup", new Rule(ANY, ""),
            "runAsNonRoot", new Rule(JsonNode::asBoolean, "root is not allowed; remove it"),
            "seccompProfile",
                    new Rule(
                            profile -> Set.of("RuntimeDefault", "Localhost")
                                    .contains(profile.path("type").asText()),
                            "set type to RuntimeDefault or Localhost"));
    private static final Map<String, Rule> POD = Map.of(
            "fsGroup", new Rule(ANY, ""),
            "fsGroupChangePolicy", new Rule(ANY, ""),
            "supplementalGroups", new Rule(ANY, ""),
            "supplementalGroupsPolicy", new Rule(ANY, ""));
    private static final Map<String, Rule> CONTAINER = Map.of(
            "readOnlyRootFilesystem", new Rule(ANY, ""),
            "privileged", new Rule(value -> !value.asBoolean(), "privileged containers are not allowed; remove it"),
            "allowPrivilegeEscalation",
                    new Rule(value -> !value.asBoolean(), "privilege escalation is not allowed; remove it"),
            "capabilities",
                    new Rule(
                            SecurityRules::areFew,
                            "containers must drop ALL capabilities and may add only NET_BIND_SERVICE; remove the others"));

    private SecurityRules() {}

    static List<Fault> ofPod(JsonNode context) {
        return faults(context, "securityContext", POD);
    }

    static List<Fault> ofContainer(JsonNode context, String path) {
        return faults(context, path, CONTAINER);
    }

    private static boolean areFew(JsonNode capabilities) {
        return texts(capabilities.path("add")).allMatch("NET_BIND_SERVICE"::equals)
                && (!capabilities.has("drop")
                        || texts(capabilities.path("drop")).anyMatch("ALL"::equals));
    }

    private static Stream<String> texts(JsonNode list) {
        List<String> all = new ArrayList<>();
        list.forEach(element -> all.add(element.asText()));
        return all.stream();
    }

    private static List<Fault> faults(JsonNode context, String path, Map<String, Rule> own) {
        List<Fault> faults = new ArrayList<>();
        context.properties().forEach(field -> {
            Rule rule = own.getOrDefault(field.getKey(), COMMON.get(field.getKey()));
            if (rule == null) {
                faults.add(new Fault(
                        path + "." + field.getKey(),
                        "not allowed, because it can weaken the security of the pods; remove it"));
            } else if (!field.getValue().isNull() && !rule.allows().test(field.getValue())) {
                faults.add(new Fault(path + "." + field.getKey(), rule.otherwise()));
            }
        });
        return faults;
    }
}
