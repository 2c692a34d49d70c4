package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import lombok.Data;

/** What tells Prometheus of a RedisCluster. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class MonitoringSpec {

    @JsonPropertyDescription(
            "Whether to create a PodMonitor for the exporters. Requires Prometheus Operator. Without a PodMonitor, "
                    + "the exporter pods have the annotations prometheus.io/scrape and prometheus.io/port. Default: false.")
    @Default("false")
    private Boolean podMonitor;
}
