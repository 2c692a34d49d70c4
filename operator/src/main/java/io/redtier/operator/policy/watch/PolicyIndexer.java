package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.jwt.ResolvedJwt;
import io.redtier.compiler.rules.NamespaceQuota;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyIndex;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.apiclient.UnreadableFields;
import io.redtier.runtime.document.Workload;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Keeps the policy index up to date, with as many policies of each namespace as its quota allows. Thread-safe. */
public final class PolicyIndexer {

    private final PolicyIndex book;
    private final NamespaceQuota quota;
    private final Set<PolicyId> moved = new LinkedHashSet<>();
    private final Map<PolicyId, Set<String>> usedSecrets = new ConcurrentHashMap<>();
    private final Function<PolicyId, HasMetadata> objects;
    private final BiConsumer<Workload, LabelSelector> release;
    private final BiFunction<String, String, Secret> secrets;

    /**
     * For one index.
     *
     * @param objects the policies as last seen; null for one that is gone
     * @param release told of selectors that a policy had
     * @param secrets finds a Secret with the opt-in label by namespace and name; null if there is none
     */
    PolicyIndexer(
            PolicyIndex book,
            NamespaceQuota quota,
            Function<PolicyId, HasMetadata> objects,
            BiConsumer<Workload, LabelSelector> release,
            BiFunction<String, String, Secret> secrets) {
        this.book = book;
        this.quota = quota;
        this.objects = objects;
        this.release = release;
        this.secrets = secrets;
    }

    /**
     * Updates the index from the store. In one step: threads that overtake each other would enter outdated objects.
     *
     * @return the policies whose decision may differ now
     */
    Set<PolicyId> update(PolicyId id) {
        synchronized (book) {
            HasMetadata now = objects.apply(id);
            moved.addAll(
                    now == null
                            ? quota.remove(id)
                            : quota.put(id, PolicyReader.created(now.getMetadata()), PolicyReader.size(spec(now))));
            Set<PolicyId> concerned = new LinkedHashSet<>(enter(id, now));
            // If reading one fails, they stay for the next update.
            moved.forEach(other -> concerned.addAll(enter(other, objects.apply(other))));
            moved.clear();
            return concerned;
        }
    }

    /** Returns whether a policy referenced the Secret when it was indexed. */
    boolean usesSecret(PolicyId id, Secret secret) {
        return id.namespace().equals(secret.getMetadata().getNamespace())
                && usedSecrets
                        .getOrDefault(id, Set.of())
                        .contains(secret.getMetadata().getName());
    }

    private Set<PolicyId> enter(PolicyId id, HasMetadata now) {
        usedSecrets.remove(id);
        Policy before = book.get(id);
        Set<PolicyId> concerned = now == null
                ? book.remove(id)
                : book.put(quota.excess(id)
                        .map(why -> PolicyReader.unread(id.kind(), now.getMetadata(), spec(now), why))
                        .orElseGet(() -> resolveOrReject(id, now)));
        if (before != null) {
            before.targets().selectors().forEach(release);
        }
        return concerned;
    }

    private Policy resolveOrReject(PolicyId id, HasMetadata object) {
        try {
            return UnreadableFields.problem(object)
                    .map(problem -> PolicyReader.unreadable(id.kind(), object.getMetadata(), spec(object), problem))
                    .orElseGet(() -> resolve(id, object));
        } catch (KubernetesClientException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            return PolicyReader.unreadable(
                    id.kind(),
                    object.getMetadata(),
                    spec(object),
                    "spec: the operator cannot read it (" + e + "); revert the last change");
        }
    }

    private Policy resolve(PolicyId id, HasMetadata object) {
        if (object instanceof RateLimitPolicy policy) {
            ResolvedJwt jwt = ResolvedJwt.of(policy, name -> {
                usedSecrets
                        .computeIfAbsent(id, any -> ConcurrentHashMap.newKeySet())
                        .add(name);
                return secrets.apply(id.namespace(), name);
            });
            return PolicyReader.read(policy, jwt.json(), jwt.errors());
        }
        return read(object);
    }

    /** Reads only the identity and the targets of a policy. A {@code Placeholder} has no targets. */
    public static Policy identify(HasMetadata object) {
        PolicyKind kind = object instanceof CachePolicy ? PolicyKind.CACHE : PolicyKind.RATE_LIMIT;
        return PolicyReader.unreadable(kind, object.getMetadata(), spec(object), "not read");
    }

    /** Reads a policy without the Secrets that it references. */
    public static Policy read(HasMetadata object) {
        return object instanceof CachePolicy policy
                ? PolicyReader.read(policy)
                : PolicyReader.read((RateLimitPolicy) object);
    }

    private static Object spec(HasMetadata object) {
        return object instanceof CachePolicy policy ? policy.getSpec() : ((RateLimitPolicy) object).getSpec();
    }
}
