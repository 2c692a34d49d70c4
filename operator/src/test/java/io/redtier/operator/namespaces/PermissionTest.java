package io.redtier.operator.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PermissionTest {

    /** The operator also runs without these permissions. */
    private static final List<String> ROUTES = List.of("httproutes", "grpcroutes", "gateways", "ingresses");

    @Test
    void theOperatorChecksEverythingThatTheChartLetsItWatch() throws IOException {
        String template = Files.readString(Path.of("../helm/redtier/templates/_rules.tpl"));
        int begin = template.indexOf("\nrules:\n");
        Role role = Serialization.unmarshal(template.substring(begin, template.indexOf("{{", begin)), Role.class);

        List<Permission> granted = role.getRules().stream()
                .filter(rule -> rule.getVerbs().contains("watch"))
                .filter(rule -> !ROUTES.containsAll(rule.getResources()))
                .flatMap(rule -> rule.getResources().stream().flatMap(resource -> rule.getVerbs().stream()
                        .filter(List.of("list", "watch")::contains)
                        .map(verb -> new Permission(verb, rule.getApiGroups().get(0), resource))))
                .toList();

        assertThat(Permission.TO_WATCH).hasSameElementsAs(granted);
    }
}
