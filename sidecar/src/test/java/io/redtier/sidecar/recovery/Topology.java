package io.redtier.sidecar.recovery;

import io.redtier.runtime.document.ClusterEntry.Mode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A mode of Redis, with or without mutual TLS. */
public record Topology(Mode mode, boolean tls) {

    public static List<Topology> all() {
        return Stream.of(Mode.values())
                .flatMap(mode -> Stream.of(new Topology(mode, false), new Topology(mode, true)))
                .toList();
    }

    /** Returns what the system property {@code topologies} selects: {@code all}, or a list such as {@code Cluster,Sentinel-tls}. */
    public static List<Topology> selected(List<Topology> usual) {
        String names = System.getProperty("topologies");
        if (names == null) {
            return usual;
        }
        return names.equals("all")
                ? all()
                : Stream.of(names.split(",")).map(Topology::named).toList();
    }

    private static Topology named(String name) {
        return all().stream()
                .filter(topology -> topology.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("-Dtopologies: " + name + " is not one of " + all()));
    }

    Deployment create(Path directory) {
        return switch (mode) {
            case Standalone -> new Deployment(directory, tls);
            case Sentinel -> new SentinelDeployment(directory, tls);
            case Cluster -> new ClusterDeployment(directory, tls);
        };
    }

    @Override
    public String toString() {
        return mode + (tls ? "-tls" : "");
    }
}
