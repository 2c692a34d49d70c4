package io.redtier.kubectl.command;

import io.redtier.kubectl.backup.BackupSummary;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.text.Table;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists RedisBackups. */
@Command(name = "list", description = "Lists backups with their age, size and location, the newest first.")
final class BackupListCommand extends NamespacesCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "REDISCLUSTER",
            description = "Name of a RedisCluster, which may have been deleted. Default: all.")
    private String cluster;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        List<BackupSummary> backups = kubectl.list(Kind.RedisBackup.resource()).stream()
                .map(BackupSummary::of)
                .filter(backup -> cluster == null || cluster.equals(backup.cluster()))
                .sorted(Comparator.comparing(BackupSummary::time).reversed())
                .toList();
        if (backups.isEmpty()) {
            if (cluster != null && !allNamespaces()) {
                kubectl.get(Kind.RedisCluster, cluster); // fails for a misspelled name
            }
            terminal.say("there is no RedisBackup" + (cluster == null ? "" : " of " + cluster)
                    + (allNamespaces() ? "" : " in namespace " + kubectl.namespace()));
        }
        output.print(terminal, backups, () -> backups.isEmpty() ? List.of() : lines(backups));
        return ExitCode.OK;
    }

    private List<String> lines(List<BackupSummary> backups) {
        Instant now = Instant.now();
        Table table = new Table();
        QueueStatusCommand.row(
                table,
                allNamespaces() ? "NAMESPACE" : "",
                "NAME",
                "REDISCLUSTER",
                "PHASE",
                "AGE",
                "SIZE",
                "KEYS",
                "LOCATION");
        for (BackupSummary backup : backups) {
            QueueStatusCommand.row(
                    table,
                    allNamespaces() ? backup.namespace() : "",
                    backup.name(),
                    backup.cluster(),
                    backup.phase(),
                    backup.age(now),
                    backup.size(),
                    backup.keys(),
                    backup.location());
        }
        return table.lines();
    }
}
