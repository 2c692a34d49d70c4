package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.ApiVersions;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.rollback.ManagedFields;
import io.redtier.kubectl.rollback.RollbackBlockers;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Checks that a rollback is possible, and removes {@code redtier.io/v1} from the managed fields of Redtier's objects. */
@Command(
        name = "prepare-rollback",
        description = "Checks that a rollback is possible, and removes redtier.io/v1 from managed fields.")
final class PrepareRollbackCommand extends NamespacesCommand {

    private static final int ATTEMPTS = 5;
    private static final String WITH_MANAGED_FIELDS = "--show-managed-fields";

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        int changed = 0;
        int failed = 0;
        int blocked = 0;
        for (Kind kind : Kind.values()) {
            // Named with its version, because a write through v1 would add an entry of v1.
            String resource = kind.resource().replaceFirst("\\.", "." + ApiVersions.STORAGE + ".");
            for (JsonNode object : kubectl.list(resource, WITH_MANAGED_FIELDS)) {
                String subject = kind + " " + Kubectl.namespace(object) + "/" + Kubectl.name(object);
                for (String blocker : blockers(kind, object)) {
                    terminal.say("error: " + subject + " cannot be rolled back: " + blocker);
                    blocked++;
                }
                if (ManagedFields.hasV1Manifest(object)) {
                    terminal.say("warning: " + subject + " was last applied as redtier.io/v1; change its manifest"
                            + " to redtier.io/v1alpha1 and apply it");
                }
                try {
                    if (prepare(kubectl, resource, object)) {
                        terminal.print(List.of(subject + " prepared"));
                        changed++;
                    }
                } catch (PluginFailure e) {
                    terminal.say("error: " + subject + " is not prepared: " + e.getMessage());
                    failed++;
                }
            }
        }
        if (blocked > 0) {
            throw new PluginFailure(
                    ExitCode.FAILED, "do not roll back: earlier versions cannot manage the objects above");
        }
        if (failed > 0) {
            throw new PluginFailure(
                    ExitCode.FAILED, "objects that are not prepared: " + failed + "; run the command again");
        }
        terminal.print(List.of("No managed fields of redtier.io/v1 are left in "
                + (allNamespaces()
                        ? "any namespace"
                        : "namespace " + kubectl.namespace() + "; add -A for all namespaces")
                + ". Objects changed: " + changed + "."));
        return ExitCode.OK;
    }

    private static List<String> blockers(Kind kind, JsonNode object) {
        return switch (kind) {
            case RedisCluster -> RollbackBlockers.of(object);
            case CachePolicy -> RollbackBlockers.ofCachePolicy(object);
            default -> List.of();
        };
    }

    /** Returns whether the object was changed. The operator may update its status meanwhile, which fails the patch. */
    private static boolean prepare(Kubectl anywhere, String resource, JsonNode listed) {
        Kubectl kubectl = anywhere.inNamespace(Kubectl.namespace(listed));
        String name = Kubectl.name(listed);
        Optional<String> patch = ManagedFields.patch(listed);
        for (int attempt = 1; patch.isPresent(); attempt++) {
            try {
                kubectl.run(List.of("patch", resource, name, "--type=json", "--patch=" + patch.get()));
                return true;
            } catch (PluginFailure e) {
                Optional<String> next =
                        kubectl.list(resource, WITH_MANAGED_FIELDS, "--field-selector=metadata.name=" + name).stream()
                                .findFirst()
                                .flatMap(ManagedFields::patch);
                if (next.equals(patch) || attempt == ATTEMPTS) {
                    throw e;
                }
                patch = next;
            }
        }
        return false;
    }
}
