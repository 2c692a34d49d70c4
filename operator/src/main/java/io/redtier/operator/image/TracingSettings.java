package io.redtier.operator.image;

import io.smallrye.config.WithDefault;
import java.util.Optional;

/** Where sidecars and rate limit services export their spans. Immutable. */
public interface TracingSettings {

    /** The collector's OTLP endpoint. Without it, tracing is off. */
    Optional<String> endpoint();

    @WithDefault("http/protobuf")
    String protocol();

    /** The share of new traces that are sampled. */
    @WithDefault("1")
    String sampleRatio();

    /** The Secret in each pod's namespace whose key {@code headers} holds the exporter's headers. */
    Optional<String> headersSecret();
}
