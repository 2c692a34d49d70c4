package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.backup.BackupSummary;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import java.time.Duration;
import java.util.Optional;

/** Follows one RedisBackup, and prints each change of its progress. */
final class BackupWatch {
    private static final long POLL_MILLIS = 1_000;

    /** A backup can take hours, so a short outage of the API server must not end the wait. */
    private static final int MAX_FAILED_POLLS = 20;

    private static final int POLLS_BEFORE_OPERATOR_CHECK = 10;

    private final Kubectl kubectl;
    private final Terminal terminal;
    private final JsonNode cluster;
    private final String name;
    private String shown = "";
    private int failedPolls;
    private int pollsWithoutStatus;

    BackupWatch(Kubectl kubectl, Terminal terminal, JsonNode cluster, String name) {
        this.kubectl = kubectl;
        this.terminal = terminal;
        this.cluster = cluster;
        this.name = name;
    }

    /** Returns the backup once it is verified. */
    BackupSummary awaitSuccess(Duration limit) {
        return new Patience(limit, POLL_MILLIS)
                .await(
                        () -> read().flatMap(this::result),
                        "RedisBackup " + name + " has not finished yet; " + stays(),
                        this::missingOperator);
    }

    private Optional<BackupSummary> read() {
        Optional<JsonNode> backup;
        try {
            backup = kubectl.find(Kind.RedisBackup.resource(), name);
        } catch (PluginFailure e) {
            if (++failedPolls >= MAX_FAILED_POLLS) {
                throw new PluginFailure(e.exitCode(), e.getMessage() + "; " + stays());
            }
            show("warning: " + e.getMessage());
            return Optional.empty();
        }
        failedPolls = 0;
        if (backup.isEmpty()) {
            throw new PluginFailure(ExitCode.NOT_FOUND, "RedisBackup " + name + " was deleted before it finished");
        }
        return backup.map(BackupSummary::of);
    }

    private Optional<BackupSummary> result(BackupSummary backup) {
        if (backup.succeeded()) {
            return Optional.of(backup);
        }
        if (backup.finished()) {
            throw new PluginFailure(ExitCode.NOT_WELL, "RedisBackup " + name + " failed: " + backup.message());
        }
        if (backup.needsAction()) {
            throw cannotStart(backup.message());
        }
        if (backup.reason() == null && ++pollsWithoutStatus == POLLS_BEFORE_OPERATOR_CHECK) {
            missingOperator().ifPresent(why -> {
                throw cannotStart(why);
            });
        }
        show(backup.phase() + ": " + backup.message());
        return Optional.empty();
    }

    private PluginFailure cannotStart(String cause) {
        terminal.say(stays());
        return new PluginFailure(ExitCode.NOT_WELL, "RedisBackup " + name + " cannot start: " + cause);
    }

    private String stays() {
        return "the backup stays requested; see: kubectl redtier backup list -n " + Kubectl.namespace(cluster);
    }

    private Optional<String> missingOperator() {
        return new OperatorCheck(kubectl, terminal).outdated(cluster);
    }

    private void show(String line) {
        if (!line.equals(shown)) {
            terminal.say(line);
            shown = line;
        }
    }
}
