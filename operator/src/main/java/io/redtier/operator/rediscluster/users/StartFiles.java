package io.redtier.operator.rediscluster.users;

import io.redtier.operator.acl.WorkloadCommands;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The rendered user lines with which the pods of one RedisCluster start, and everything that they were rendered from. With
 * many workloads, rendering would dominate a reconciliation. Immutable.
 *
 * @param answers whether a Redis node had accepted a line, for each line for which that mattered
 */
record StartFiles(
        UserPlan plan,
        Set<String> commands,
        String before,
        Map<String, Boolean> answers,
        String dataNodes,
        String sentinels) {

    /**
     * Renders the files, or returns {@code last} if its inputs were the same.
     *
     * @param last may be null
     * @param before the current file of the Redis nodes
     * @param accepted whether a Redis node has accepted a line
     */
    static StartFiles of(
            StartFiles last, UserPlan plan, Set<String> commands, String before, Predicate<String> accepted) {
        if (last != null
                && last.plan.equals(plan)
                && last.commands.equals(commands)
                && last.before.equals(before)
                && last.answers.entrySet().stream()
                        .allMatch(answer -> accepted.test(answer.getKey()) == answer.getValue())) {
            return last;
        }
        Set<String> written = before.lines().map(WorkloadCommands::everywhere).collect(Collectors.toSet());
        Map<String, Boolean> answers = new HashMap<>();
        String dataNodes = plan.dataNodesFile(
                commands, line -> written.contains(line) || answers.computeIfAbsent(line, accepted::test), before);
        return new StartFiles(
                plan,
                Set.copyOf(commands),
                dataNodes.equals(before) ? dataNodes : before, // keeps one copy
                answers,
                dataNodes,
                plan.sentinelsFile());
    }

    @Override
    public String toString() {
        return "StartFiles"; // never the passwords
    }
}
