package io.redtier.operator.rediscluster.adoption;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.operator.migration.PromotionRecord;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records an adoption in an annotation of the ConfigMap. Immutable.
 *
 * @param uid the UID of the adopting RedisCluster
 * @param at the time of the adoption, as Unix time in seconds
 * @param voided the requests that the RedisCluster had at that time. They were made for the earlier RedisCluster, so each
 *     is ignored until it is removed or changed
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record AdoptionRecord(String uid, long at, Map<String, String> voided) {

    static final String ANNOTATION = "redtier.io/adoption";
    static final String PROMOTE = "spec.source.promote";

    private static final List<String> REQUESTS =
            List.of(ClusterSpec.APPROVE, FailoverRequest.ANNOTATION, "redtier.io/maintain");

    AdoptionRecord {
        voided = Collections.unmodifiableMap(new TreeMap<>(voided == null ? Map.of() : voided));
    }

    static AdoptionRecord of(FoundObjects found, Instant now) {
        Map<String, String> requests = requests(found.cluster());
        if (found.find(ConfigMap.class, ClusterNames.sourceRecord(found.cluster()))
                .filter(record -> record.getData().containsKey(PromotionRecord.KEY))
                .isPresent()) {
            requests.remove(PROMOTE);
        }
        return new AdoptionRecord(found.cluster().getMetadata().getUid(), now.getEpochSecond(), requests);
    }

    /** Returns the record of this RedisCluster; empty if it has adopted nothing, or the annotation is unreadable. */
    static Optional<AdoptionRecord> read(FoundObjects found) {
        try {
            return found.configMap()
                    .map(map -> map.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(ANNOTATION))
                    .map(json -> Serialization.unmarshal(json, AdoptionRecord.class))
                    .filter(record -> found.cluster().getMetadata().getUid().equals(record.uid()));
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    String text() {
        return Serialization.asJson(this);
    }

    /** Returns this record without the requests that a user has removed or changed since. */
    AdoptionRecord withRemainingRequests(RedisCluster cluster) {
        Map<String, String> remaining = requests(cluster);
        remaining.entrySet().retainAll(voided.entrySet());
        return new AdoptionRecord(uid, at, remaining);
    }

    /** Removes the void requests from the reconciliation's copy of the RedisCluster. */
    void removeRequests(RedisCluster cluster) {
        for (String request : withRemainingRequests(cluster).voided().keySet()) {
            if (request.equals(PROMOTE)) {
                RedisClusterSpec spec = Serialization.clone(cluster.getSpec());
                spec.getSource().setPromote(null);
                cluster.setSpec(spec);
            } else {
                cluster.getMetadata().getAnnotations().remove(request);
            }
        }
    }

    private static Map<String, String> requests(RedisCluster cluster) {
        Map<String, String> requests = new TreeMap<>(
                Optional.ofNullable(cluster.getMetadata().getAnnotations()).orElse(Map.of()));
        requests.keySet().retainAll(REQUESTS);
        Optional.ofNullable(cluster.getSpec().getSource())
                .map(SourceSpec::getPromote)
                .ifPresent(promote -> requests.put(PROMOTE, promote.name()));
        return requests;
    }
}
