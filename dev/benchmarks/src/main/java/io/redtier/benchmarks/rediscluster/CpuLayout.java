package io.redtier.benchmarks.rediscluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** How the machines of the real cluster, which all run on one host, divide two of its CPUs. */
enum CpuLayout {
    /** The primary's Kubernetes node has its own CPU, as a separate server has. All other machines share the second CPU. */
    SEPARATE("nodes with their own CPUs", "0", "1"),
    /** All machines share both CPUs. With the backup on the primary's Kubernetes node, this resembles a single-node cluster. */
    SHARED("on the primary's node and CPUs", "0,1", "0,1");

    private static final List<String> MACHINES = List.of("control-plane", "node-1", "node-2");

    private final String description;
    private final String primaryCpus;
    private final String otherCpus;

    CpuLayout(String description, String primaryCpus, String otherCpus) {
        this.description = description;
        this.primaryCpus = primaryCpus;
        this.otherCpus = otherCpus;
    }

    String description() {
        return description;
    }

    String primaryCpus() {
        return primaryCpus;
    }

    /** @param script dev/kubernetes/assign-cpus */
    void apply(Path script, String primaryNode) throws IOException, InterruptedException {
        for (String machine : MACHINES) {
            String cpus = machine.equals(primaryNode) ? primaryCpus : otherCpus;
            Process process = new ProcessBuilder(script.toString(), machine, cpus)
                    .inheritIO()
                    .start();
            if (process.waitFor() != 0) {
                throw new IOException(machine + " cannot be restricted to the CPUs " + cpus);
            }
        }
    }
}
