package io.redtier.operator.rediscluster.adoption;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.FieldOwnership;
import io.redtier.operator.Labels;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.RandomPassword;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.migration.follow.AdoptedSource;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import java.util.List;

/** Builds the JSON merge patches of an adoption. Each fails if the object has changed since it was read. Stateless. */
final class AdoptionPatch {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The field manager of objects that are applied without naming one. */
    private static final String CLIENT_MANAGER = "fabric8";

    private AdoptionPatch() {}

    /**
     * Returns the patch that makes the RedisCluster the owner of {@code object}.
     *
     * @param workflowManager the field manager of the dependent resources
     */
    static String of(HasMetadata object, FoundObjects found, AdoptionRecord record, String workflowManager) {
        RedisCluster cluster = found.cluster();
        String name = object.getMetadata().getName();
        ObjectNode patch = conditional(object);
        ObjectNode metadata = patch.withObjectProperty("metadata");
        metadata.set("ownerReferences", JSON.valueToTree(List.of(OwnerReferences.to(cluster))));
        FieldOwnership.transfer(object, manager(object, cluster, workflowManager))
                .ifPresent(entries -> metadata.set("managedFields", JSON.valueToTree(entries)));

        if (object instanceof ConfigMap && name.equals(ClusterNames.configMap(cluster))) {
            metadata.putObject("annotations").put(AdoptionRecord.ANNOTATION, record.text());
        } else if (object instanceof ConfigMap && name.equals(ClusterNames.sourceRecord(cluster))) {
            AdoptedSource.changes(found.find(Service.class, ClusterNames.relay(cluster)), found.isCopy())
                    .forEach(patch.putObject("data")::put);
        } else if (object instanceof Secret && name.equals(ClusterNames.usersSecret(cluster)) && found.isCopy()) {
            // Addresses are reused, so replicas and sentinels must be unable to log in to the pods of the original.
            for (Owner owner : Owner.values()) {
                patch.withObjectProperty("data").put(owner.key(), SecretData.encode(RandomPassword.next()));
            }
        }
        return patch.toString();
    }

    /** Returns the patch that sets one annotation. */
    static String annotation(HasMetadata object, String name, String value) {
        ObjectNode patch = conditional(object);
        patch.withObjectProperty("metadata").putObject("annotations").put(name, value);
        return patch.toString();
    }

    private static ObjectNode conditional(HasMetadata object) {
        ObjectNode patch = JSON.createObjectNode();
        patch.putObject("metadata").put("resourceVersion", object.getMetadata().getResourceVersion());
        return patch;
    }

    private static String manager(HasMetadata object, RedisCluster cluster, String workflowManager) {
        String name = object.getMetadata().getName();
        if (name.equals(ClusterNames.relay(cluster)) || name.equals(ClusterNames.sourceRecord(cluster))) {
            return CLIENT_MANAGER;
        }
        return object instanceof Secret secret && UserSecret.workloadOf(secret).isPresent()
                ? Labels.MANAGER
                : workflowManager;
    }
}
