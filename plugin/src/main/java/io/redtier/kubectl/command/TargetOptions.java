package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.Target;
import io.redtier.runtime.document.values.Durations;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options that kubectl has, too. */
final class TargetOptions {

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Namespace to use. Default: the namespace of the context.")
    private String namespace;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The kubeconfig context to use. Default: the current context.")
    private String context;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Path of the kubeconfig file. Default: the same as for kubectl.")
    private Path kubeconfig;

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = Time.class,
            description = "Timeout for each API server request. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    Target target(boolean allNamespaces) {
        return new Target(kubeconfig, context, namespace, allNamespaces, timeout);
    }

    /** Durations as Kubernetes writes them. */
    static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            try {
                Duration time = Durations.parse(value);
                if (!time.isZero() && time.compareTo(Duration.ofHours(24)) <= 0) {
                    return time;
                }
            } catch (IllegalArgumentException e) {
                // The same answer as for times that are out of range.
            }
            throw new TypeConversionException("'" + value + "' is not a valid duration; use a value such as 10s or 1m");
        }
    }
}
