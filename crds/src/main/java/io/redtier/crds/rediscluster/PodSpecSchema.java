package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/**
 * The schema of {@code podTemplate.spec}: the fields that there are, without what is in them. The whole schema of pods would be ten times
 * as large as the rest of the definition, too large for {@code kubectl apply}. Other fields are kept, for the operator to say
 * why they are refused.
 */
@PreserveUnknownFields
class PodSpecSchema {

    @JsonPropertyDescription(
            "Additional containers for the Redis pods. Entries named redis or sentinel set env, volumeMounts, "
                    + "securityContext and imagePullPolicy of the containers that Redtier creates.")
    public List<Named> containers;

    @JsonPropertyDescription("Init containers that run in the Redis pods before Redis starts.")
    public List<Named> initContainers;

    @JsonPropertyDescription(
            "Additional volumes: configMap, secret, projected, downwardAPI, emptyDir or persistentVolumeClaim. All "
                    + "pods share the same persistentVolumeClaim.")
    public List<Named> volumes;

    @JsonPropertyDescription("Image pull Secrets, in addition to those configured for the operator.")
    public List<Named> imagePullSecrets;

    @JsonPropertyDescription(
            "ServiceAccount of the pods. Default: the default ServiceAccount of the namespace, without its token.")
    public String serviceAccountName;

    @JsonPropertyDescription(
            "Whether the ServiceAccount token is mounted in the containers. Requires serviceAccountName. Default: false.")
    public Boolean automountServiceAccountToken;

    @JsonPropertyDescription(
            "Pod security context: runAsUser, runAsGroup, fsGroup, fsGroupChangePolicy, supplementalGroups and "
                    + "seccompProfile. Default: determined by userId.")
    public Fields securityContext;

    @JsonPropertyDescription(
            "nodeAffinity and podAffinity of the pods. Configure pod spreading and tolerations in spec.scheduling.")
    public Fields affinity;

    @JsonPropertyDescription("Additional DNS name servers, search domains and resolver options.")
    public Fields dnsConfig;

    @JsonPropertyDescription("Additional entries for /etc/hosts.")
    public List<Fields> hostAliases;

    @JsonPropertyDescription("Scheduler of the pods. Default: the default scheduler of the Kubernetes cluster.")
    public String schedulerName;

    @PreserveUnknownFields
    static class Fields {}

    @PreserveUnknownFields
    static class Named {

        @JsonPropertyDescription("Name of the entry. Lists are merged by name.")
        @Required
        public String name;
    }
}
