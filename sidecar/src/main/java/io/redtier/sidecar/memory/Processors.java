package io.redtier.sidecar.memory;

/** Sizes thread pools by the memory, because a container without a CPU limit sees all CPUs of its Kubernetes node. */
public final class Processors {
    private static final long HEAP_PER_CPU = 15 << 20;

    private Processors() {}

    /** Returns for how many CPUs the threads, their buffers and their Redis connections fit. */
    static int usable(int visible, long heap) {
        return (int) Math.min(visible, Math.max(2, heap / HEAP_PER_CPU));
    }

    /** Sets the system properties that size the pools of Netty and the JDK, unless they are set. */
    public static void configure() {
        int usable = usable(
                Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());
        setDefault("io.netty.availableProcessors", usable);
        setDefault("io.netty.allocator.numDirectArenas", Math.max(2, usable / 2));
        setDefault("java.util.concurrent.ForkJoinPool.common.parallelism", Math.max(1, usable - 1));
    }

    private static void setDefault(String property, int value) {
        System.setProperty(property, System.getProperty(property, Integer.toString(value)));
    }
}
