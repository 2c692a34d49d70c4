package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.PasswordRotation;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.InternalPasswords;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.users.DumpCommands;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import java.util.Map;
import java.util.TreeMap;

/** Secret with the ACL users that nodes are started with, and the passwords of the operator's own ones. */
@KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
public class UsersSecret extends OwnedResource<Secret> {

    public UsersSecret() {
        super(Secret.class, ClusterNames::usersSecret);
    }

    @Override
    protected Secret desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return desired(cluster, input.access().userFiles());
    }

    public static Secret desired(RedisCluster cluster, UserReconciliation.Files files) {
        Map<String, String> entries = new TreeMap<>();
        for (Owner owner : Owner.values()) {
            entries.put(owner.key(), files.passwords().of(owner));
        }
        files.passwords().former().ifPresent(password -> entries.put(InternalPasswords.FORMER, password));
        if (!files.rotation().equals(PasswordRotation.none(""))) {
            entries.put(PasswordRotation.KEY, files.rotation().text());
        }
        entries.putAll(files.temporary());
        if (files.deniesDumps()) {
            entries.put(DumpCommands.KEY, "true");
        }
        files.defaultPassword().ifPresent(password -> entries.put(Passwords.DEFAULT_USER, password));
        entries.put(ClusterNames.USERS_FILE, files.dataNodes());
        entries.put(ClusterNames.SENTINEL_USERS_FILE, files.sentinels());
        entries.replaceAll((key, value) -> SecretData.encode(value));
        return new SecretBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.usersSecret(cluster), Labels.REDIS))
                .withType("Opaque")
                .withData(entries)
                .build();
    }
}
