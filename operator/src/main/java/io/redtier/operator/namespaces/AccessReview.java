package io.redtier.operator.namespaces;

import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRule;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectRulesReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewStatus;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectRulesReviewStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;

/**
 * Asks the API server whether the operator may watch a namespace. Every ServiceAccount may ask this, so the audit log
 * gets no denied requests. A deleted namespace looks like a forbidden one, because its Role was deleted with it.
 * Thread-safe.
 */
record AccessReview(KubernetesClient client) {

    /**
     * The first permission that the operator lacks; empty if it has all.
     *
     * @throws KubernetesClientException if the API server gives no definite answer
     */
    Optional<Permission> missingIn(String namespace) {
        List<ResourceRule> rules = rules(namespace);
        // The rules usually settle it in one request, but authorizers other than RBAC do not list theirs.
        return Permission.TO_WATCH.stream()
                .filter(permission -> rules.stream().noneMatch(permission::isGrantedBy))
                .filter(permission -> !isAllowed(permission, namespace))
                .findFirst();
    }

    private List<ResourceRule> rules(String namespace) {
        SubjectRulesReviewStatus status = client.authorization()
                .v1()
                .selfSubjectRulesReview()
                .create(new SelfSubjectRulesReviewBuilder()
                        .withNewSpec(namespace)
                        .build())
                .getStatus();
        return status == null ? List.of() : status.getResourceRules();
    }

    private boolean isAllowed(Permission permission, String namespace) {
        SubjectAccessReviewStatus status = client.authorization()
                .v1()
                .selfSubjectAccessReview()
                .create(new SelfSubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withNewResourceAttributes()
                        .withNamespace(namespace)
                        .withVerb(permission.verb())
                        .withGroup(permission.group())
                        .withResource(permission.resource())
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus();
        if (status == null) {
            throw new KubernetesClientException("the access review has no result");
        }
        boolean allowed = Boolean.TRUE.equals(status.getAllowed());
        if (!allowed
                && status.getEvaluationError() != null
                && !status.getEvaluationError().isEmpty()) {
            // An authorizer's webhook may be down. RBAC reports a RoleBinding without its Role in the reason instead.
            throw new KubernetesClientException("the access review failed: " + status.getEvaluationError());
        }
        return allowed;
    }
}
