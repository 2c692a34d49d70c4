package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import java.util.Map;
import java.util.function.Function;

/** The Secrets with the certificates of a RedisCluster, one for each kind of pod, and that of the authority. */
public final class TlsSecrets {

    private TlsSecrets() {}

    /** What they have in common. */
    private abstract static class Certificate extends OwnedResource<Secret> {

        private final Function<RedisCluster, String> secretName;
        private final String component;
        private final Function<TlsFiles, Map<String, String>> data;

        Certificate(
                Function<RedisCluster, String> secretName,
                String component,
                Function<TlsFiles, Map<String, String>> data) {
            super(Secret.class, secretName);
            this.secretName = secretName;
            this.component = component;
            this.data = data;
        }

        @Override
        protected Secret desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return new SecretBuilder()
                    .withMetadata(OwnedMetadata.of(cluster, secretName.apply(cluster), component))
                    .withType("kubernetes.io/tls")
                    .withData(input.access().tls().files().map(data).orElseThrow())
                    .build();
        }
    }

    /** The certificate of the data pods. */
    @KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
    public static class OfNodes extends Certificate {
        public OfNodes() {
            super(ClusterNames::certificateSecret, Labels.REDIS, TlsFiles::nodeData);
        }
    }

    /** The certificate of the sentinels. */
    @KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
    public static class OfSentinels extends Certificate {
        public OfSentinels() {
            super(ClusterNames::sentinelCertificateSecret, Labels.SENTINEL, TlsFiles::sentinelData);
        }
    }

    /** The authority that the operator signs with. */
    @KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
    public static class OfAuthority extends Certificate {
        public OfAuthority() {
            super(ClusterNames::authoritySecret, Labels.REDIS, files -> files.authorityData()
                    .orElseThrow());
        }
    }

    /** Precondition of the first one. */
    public static class ForNodes implements Preconditions.Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return input.access().tls().files().isPresent();
        }
    }

    /** Precondition of the second one. */
    public static class ForSentinels extends ForNodes {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ClusterSpec.hasSentinels(cluster) && super.isMet(cluster, input, context);
        }
    }

    /** Precondition of the third one. */
    public static class ForAuthority implements Preconditions.Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return input.access().tls().files().flatMap(TlsFiles::authorityData).isPresent();
        }
    }
}
