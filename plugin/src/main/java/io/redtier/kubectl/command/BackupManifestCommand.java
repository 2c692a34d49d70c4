package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.compiler.backups.SourceSpec;
import io.redtier.kubectl.backup.BackupSummary;
import io.redtier.kubectl.backup.RestoreManifest;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the manifest for a restore. */
@Command(
        name = "manifest",
        description =
                "Prints a new RedisCluster that restores a backup with the settings of its source. Applies nothing.")
final class BackupManifestCommand extends ClusterCommand {

    @Parameters(paramLabel = "REDISBACKUP", description = "Name of the RedisBackup.")
    private String backupName;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the new RedisCluster. Default: the name of the source, with the suffix -restored.")
    private String name;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (name != null && (name.length() > RestoreManifest.MAX_NAME || !name.matches("[a-z]([a-z0-9-]*[a-z0-9])?"))) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "--name '" + name + "' is invalid; use at most " + RestoreManifest.MAX_NAME
                            + " lower-case letters, digits and inner dashes, starting with a letter");
        }
        JsonNode object = kubectl.get(Kind.RedisBackup, backupName);
        BackupSummary backup = BackupSummary.of(object);
        if (!backup.succeeded()) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL,
                    "RedisBackup " + backupName + " is not verified (" + backup.phase() + ": " + backup.message()
                            + "); choose another one from: kubectl redtier backup list -n " + backup.namespace());
        }
        ObjectNode spec = SourceSpec.recordedIn(object).orElseGet(() -> currentSpec(kubectl, terminal, backup));
        String newName = name == null ? RestoreManifest.defaultName(backup.cluster()) : name;
        RestoreManifest manifest =
                RestoreManifest.of(backup, object.path("apiVersion").asText(), spec, newName);
        if (kubectl.find(Kind.RedisCluster.resource(), newName).isPresent()) {
            terminal.say("warning: RedisCluster " + newName
                    + " exists, and a restore needs a new one; choose another --name");
        }
        manifest.notes().forEach(note -> terminal.say("note: " + note));
        output.printManifest(terminal, manifest.object());
        return ExitCode.OK;
    }

    private ObjectNode currentSpec(Kubectl kubectl, Terminal terminal, BackupSummary backup) {
        String unrecorded = "RedisBackup " + backupName + " records no settings";
        JsonNode source = kubectl.find(Kind.RedisCluster.resource(), backup.cluster())
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.NOT_FOUND,
                        unrecorded + ", and RedisCluster " + backup.cluster()
                                + " does not exist; add restoreFrom: {backup: " + backupName
                                + "} to the spec in your own manifest"));
        terminal.say("note: " + unrecorded + ", so these are the current settings of " + backup.cluster());
        return SourceSpec.of(source);
    }
}
