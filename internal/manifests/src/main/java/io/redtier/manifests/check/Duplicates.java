package io.redtier.manifests.check;

import io.redtier.manifests.read.Manifest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Separates manifests that define the same object, as the directories of several environments do. Immutable. */
final class Duplicates {

    private final Map<List<String>, List<Manifest>> definitions = new LinkedHashMap<>();
    private final Map<String, String[]> paths = new HashMap<>();

    Duplicates(List<Manifest> manifests) {
        for (Manifest manifest : manifests) {
            String name = manifest.name().isEmpty() ? manifest.place() : manifest.name();
            definitions
                    .computeIfAbsent(
                            List.of(manifest.group(), manifest.kind(), manifest.namespace(), name),
                            key -> new ArrayList<>())
                    .add(manifest);
            paths.computeIfAbsent(manifest.file(), file -> file.split("[/\\\\]", -1));
        }
    }

    /** Returns sets without duplicates. Each has a replaced manifest, and the nearest definitions of the other objects. */
    List<Set<Manifest>> alternatives() {
        return definitions.values().stream()
                .flatMap(rivals -> rivals.stream()
                        .filter(manifest -> !manifest.json()
                                .equals(rivals.get(rivals.size() - 1).json()))
                        .map(replaced -> around(replaced, rivals)))
                .distinct()
                .toList();
    }

    private Set<Manifest> around(Manifest replaced, List<Manifest> rivals) {
        int position = rivals.indexOf(replaced);
        Set<Manifest> chosen = new HashSet<>();
        for (List<Manifest> candidates : definitions.values()) {
            // Within one file, the first definitions belong together, then the second ones.
            Manifest nearest = candidates.get(Math.min(position, candidates.size() - 1));
            for (Manifest candidate : candidates) {
                if (nearness(candidate, replaced) > nearness(nearest, replaced)) {
                    nearest = candidate;
                }
            }
            if (!isPolicyOfRival(nearest, replaced, rivals)) {
                chosen.add(nearest);
            }
        }
        return chosen;
    }

    /** A policy that only another environment has need not suit this environment. */
    private boolean isPolicyOfRival(Manifest manifest, Manifest replaced, List<Manifest> rivals) {
        return manifest.kind().endsWith("Policy")
                && rivals.stream().anyMatch(rival -> nearness(manifest, rival) > nearness(manifest, replaced));
    }

    /** Returns how many leading path segments the files share. */
    private int nearness(Manifest one, Manifest other) {
        int shared = Arrays.mismatch(paths.get(one.file()), paths.get(other.file()));
        return shared < 0 ? Integer.MAX_VALUE : shared;
    }
}
