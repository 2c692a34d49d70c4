package io.redtier.sidecar.recovery;

import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;

/** The bytes of the objects that survive a full garbage collection, by class. */
record LiveHeap(Map<String, Long> bytes) {
    /** Returns the smallest of three measurements, because cleaners release some objects only after a collection. */
    static LiveHeap measure() throws JMException {
        LiveHeap smallest = collect();
        for (int i = 0; i < 2; i++) {
            LiveHeap next = collect();
            smallest = next.total() < smallest.total() ? next : smallest;
        }
        return smallest;
    }

    private static LiveHeap collect() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        Map<String, Long> bytes = new HashMap<>();
        histogram
                .lines()
                .map(line -> line.strip().split("\\s+", -1))
                // Collectors disguise unused space as int arrays or filler objects.
                .filter(row ->
                        row.length > 3 && row[0].endsWith(":") && !row[3].equals("[I") && !row[3].contains("Filler"))
                .forEach(row -> bytes.merge(row[3], Long.parseLong(row[2]), Long::sum));
        return new LiveHeap(bytes);
    }

    long total() {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Describes the classes that have grown most. */
    List<String> growthSince(LiveHeap before) {
        Map<String, Long> growth = new HashMap<>(bytes);
        before.bytes.forEach((type, size) -> growth.merge(type, -size, Long::sum));
        return growth.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(5)
                .map(Object::toString)
                .toList();
    }
}
