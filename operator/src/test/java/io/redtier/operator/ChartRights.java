package io.redtier.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.devcluster.apiserver.access.Access;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the chart grants the operator, compared with what the operator has done under test, where it has the identity of the
 * chart's service account.
 */
public final class ChartRights {

    static final String NAMESPACE = "redtier-system";
    static final String SERVICE_ACCOUNT = "redtier-operator";

    private static final Path CHART = Path.of("../helm/redtier/templates");
    /** The name under which the API server knows the operator. */
    public static final String USER = "system:serviceaccount:" + NAMESPACE + ":" + SERVICE_ACCOUNT;

    private static final List<Right> GRANTED = granted();

    private record Right(String verb, String group, String resource) {
        @Override
        public String toString() {
            return verb + " " + (group.isEmpty() ? "" : group + "/") + resource;
        }
    }

    private ChartRights() {}

    /** {@return the token of the operator's service account in the chart} */
    public static String token(EmbeddedCluster cluster) {
        return token(cluster, SERVICE_ACCOUNT);
    }

    /** {@return the token of a service account of its own, by which one operator can be told from another} */
    public static String token(EmbeddedCluster cluster, String serviceAccount) {
        return cluster.apiServer().serviceAccountToken(NAMESPACE, serviceAccount);
    }

    /** Creates the chart's ClusterRole by its name: what the operator publishes for policies belongs to it. */
    public static void createRole(EmbeddedCluster cluster) {
        cluster.client().resource("""
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: ClusterRole
                        metadata: {name: redtier-operator}
                        """).create();
    }

    /** Fails if the operator has done anything that the chart does not grant. */
    public static void assertSufficient(EmbeddedCluster cluster) {
        assertSufficient(cluster, SERVICE_ACCOUNT);
    }

    /** The same for an operator with a service account of its own. */
    public static void assertSufficient(EmbeddedCluster cluster, String serviceAccount) {
        List<Right> used = used(cluster, serviceAccount);

        assertThat(used).as("requests of the operator").isNotEmpty();
        assertThat(used).as("what the operator does, by " + CHART).isSubsetOf(GRANTED);
    }

    /** {@return what the chart grants and the operator has not used so far; in words} */
    public static String unused(EmbeddedCluster cluster) {
        List<Right> used = used(cluster, SERVICE_ACCOUNT);
        return GRANTED.stream()
                .filter(right -> !used.contains(right))
                .map(Objects::toString)
                .collect(Collectors.joining(", "));
    }

    /**
     * {@return all that an operator with a service account of its own has done, such as {@code get apps/deployments}}
     */
    public static List<String> doings(EmbeddedCluster cluster, String serviceAccount) {
        return used(cluster, serviceAccount).stream().map(Right::toString).toList();
    }

    private static List<Right> used(EmbeddedCluster cluster, String serviceAccount) {
        String user = "system:serviceaccount:" + NAMESPACE + ":" + serviceAccount;
        return cluster.apiServer().accesses().stream()
                .filter(access -> access.user().equals(user))
                .map(ChartRights::right)
                .distinct()
                .toList();
    }

    private static Right right(Access access) {
        return new Right(access.verb(), access.group(), access.resource());
    }

    private static List<Right> granted() {
        List<Right> rights = new ArrayList<>();
        for (PolicyRule rule : rules()) {
            for (String group : rule.getApiGroups()) {
                for (String resource : rule.getResources()) {
                    rule.getVerbs().forEach(verb -> rights.add(new Right(verb, group, resource)));
                }
            }
        }
        return List.copyOf(rights);
    }

    /** Those that have no template expressions among them, which are all. */
    private static List<PolicyRule> rules() {
        return Stream.of("_rules.tpl", "rbac.yaml")
                .flatMap(file -> Stream.of(read(CHART.resolve(file)).split("(?m)^(---|\\{\\{- define .*)$")))
                .filter(document -> document.contains("\nrules:\n"))
                .map(document -> document.substring(document.indexOf("\nrules:\n"))
                        .lines()
                        .takeWhile(line -> !line.contains("{{"))
                        .collect(Collectors.joining("\n")))
                .flatMap(yaml -> Serialization.unmarshal(yaml, ClusterRole.class).getRules().stream())
                .toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
