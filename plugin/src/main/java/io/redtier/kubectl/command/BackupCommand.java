package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.kubectl.backup.BackupSummary;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.text.SafeText;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a backup. */
@Command(
        name = "backup",
        description = "Takes a backup of a RedisCluster, and waits until a test restore has verified it.",
        subcommands = {BackupListCommand.class, BackupManifestCommand.class})
final class BackupCommand extends ClusterCommand {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Parameters(
            arity = "0..1",
            paramLabel = "REDISCLUSTER",
            description = "Name of the RedisCluster. Put -- before the names list and manifest.")
    private String clusterName;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the RedisBackup. Default: the name of the RedisCluster, and the time in UTC.")
    private String name;

    @Option(
            names = "--pvc",
            paramLabel = "CLAIM",
            description = "Store the backup on this PersistentVolumeClaim. Default: spec.backup.destination.")
    private String claim;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TargetOptions.Time.class,
            description =
                    "How long to wait. A timeout does not cancel the backup. Default: twice spec.backup.window, or 4h.")
    private Duration timeout;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        checkArguments();
        JsonNode cluster = kubectl.get(Kind.RedisCluster, clusterName);
        if (claim == null && !cluster.at("/spec/backup").has("destination")) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "RedisCluster " + clusterName
                            + " has no destination for backups; set spec.backup.destination, or add --pvc CLAIM");
        }
        String backupName = name == null ? clusterName + "-" + TIME.format(Instant.now()) : name;
        if (kubectl.find(Kind.RedisBackup.resource(), backupName).isPresent()) {
            throw new PluginFailure(
                    ExitCode.USAGE, "RedisBackup " + backupName + " already exists; choose another --name");
        }
        kubectl.create(manifest(cluster, backupName));
        terminal.say("created RedisBackup " + backupName + "; it continues if you interrupt this command");
        // The window limits both the delay of the start and the duration.
        Duration limit = timeout != null
                ? timeout
                : Durations.parse(cluster.at("/spec/backup/window").asText("2h"))
                        .multipliedBy(2);
        BackupSummary backup = new BackupWatch(kubectl, terminal, cluster, backupName).awaitSuccess(limit);
        output.print(
                terminal,
                backup,
                () -> List.of(SafeText.of(backup.name() + " is verified: " + backup.keys() + " keys, " + backup.size()
                        + ", in " + backup.location())));
        terminal.say("for a restore, see: kubectl redtier backup manifest " + backupName + " -n " + backup.namespace());
        return ExitCode.OK;
    }

    private void checkArguments() {
        if (clusterName == null) {
            throw new PluginFailure(ExitCode.USAGE, "name a RedisCluster, or use backup list or backup manifest");
        }
        if (name != null && !name.matches("[a-z0-9]([a-z0-9-]{0,56}[a-z0-9])?")) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "--name '" + name + "' is invalid; use at most 58 lower-case letters, digits and inner dashes");
        }
        if (claim != null && !claim.matches("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?")) {
            throw new PluginFailure(
                    ExitCode.USAGE, "--pvc '" + claim + "' is invalid; use only the name, as kubectl get pvc shows it");
        }
    }

    private ObjectNode manifest(JsonNode cluster, String backupName) {
        ObjectNode backup = JsonNodeFactory.instance.objectNode();
        backup.put("apiVersion", cluster.path("apiVersion").asText()).put("kind", Kind.RedisBackup.name());
        backup.putObject("metadata").put("name", backupName).put("namespace", Kubectl.namespace(cluster));
        backup.withObject("/spec/clusterRef").put("name", clusterName);
        if (claim != null) {
            backup.withObject("/spec/destination/pvc").put("claimName", claim);
        }
        return backup;
    }
}
