package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretEnvSource;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the Secrets that a pod reads. Pure. */
final class SecretUse {

    private SecretUse() {}

    /** Returns whether the pod has the Secret in a volume or in an environment variable. */
    static boolean isUsedBy(Pod pod, String secret) {
        Stream<Container> containers =
                Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream());
        return Stream.concat(
                        pod.getSpec().getVolumes().stream().flatMap(SecretUse::secrets),
                        containers.flatMap(SecretUse::secrets))
                .anyMatch(secret::equals);
    }

    private static Stream<String> secrets(Volume volume) {
        return Stream.concat(
                Stream.ofNullable(volume.getSecret()).map(SecretVolumeSource::getSecretName),
                Stream.ofNullable(volume.getProjected())
                        .flatMap(projected -> projected.getSources().stream())
                        .map(VolumeProjection::getSecret)
                        .filter(Objects::nonNull)
                        .map(SecretProjection::getName));
    }

    private static Stream<String> secrets(Container container) {
        return Stream.concat(
                container.getEnvFrom().stream()
                        .map(EnvFromSource::getSecretRef)
                        .filter(Objects::nonNull)
                        .map(SecretEnvSource::getName),
                container.getEnv().stream()
                        .map(EnvVar::getValueFrom)
                        .filter(Objects::nonNull)
                        .map(EnvVarSource::getSecretKeyRef)
                        .filter(Objects::nonNull)
                        .map(SecretKeySelector::getName));
    }
}
