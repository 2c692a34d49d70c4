package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redtier.compiler.jwt.ResolvedJwt;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyIndex;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.compiler.rules.QuotaRisks;
import io.redtier.compiler.rules.Resolution;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.compiler.warnings.ProxyWarnings;
import io.redtier.compiler.warnings.SpecConditions;
import io.redtier.compiler.warnings.UndeclaredQueues;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.JwtIssuer;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.Manifest;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Runs the operator's compiler on the policies of the files, as if they were created in their order. */
final class PolicyCheck {

    private static final String ASSUMED = "Assumed";
    private static final String WARNING = "AcceptedWithWarning";

    private record Source(Manifest manifest, Policy policy) {}

    private final OtherObjects others;
    private final CheckOptions options;
    private final RedisServers servers;
    private final PolicyTargets targets;
    private final List<Finding> findings;
    private final PolicyIndex index = new PolicyIndex();
    private final List<Finding> outsideDocuments;
    private final Map<ClusterId, ClusterFacts> facts = new HashMap<>();
    private final List<Source> sources = new ArrayList<>();
    private final Map<Workload, Resolution> resolutions = new LinkedHashMap<>();

    private PolicyCheck(
            List<Resource> resources,
            OtherObjects others,
            CheckOptions options,
            List<Finding> findings,
            List<Finding> outsideDocuments) {
        this.others = others;
        this.options = options;
        this.servers = new RedisServers(resources, others, options.complete());
        this.targets = new PolicyTargets(others, options.complete());
        this.findings = findings;
        this.outsideDocuments = outsideDocuments;
    }

    /**
     * Adds to the findings, and returns the document of each workload that gets one.
     *
     * @param outsideDocuments receives the errors of policies that the operator accepts nevertheless
     */
    static List<PolicyDocument> run(
            List<Resource> resources,
            OtherObjects others,
            CheckOptions options,
            List<Finding> findings,
            List<Finding> outsideDocuments) {
        PolicyCheck check = new PolicyCheck(resources, others, options, findings, outsideDocuments);
        resources.forEach(check::read);
        check.compile();
        check.sources.forEach(check::report);
        return check.resolutions.values().stream()
                .flatMap(resolution -> resolution.document().stream())
                .toList();
    }

    private void read(Resource resource) {
        ObjectMeta metadata = resource.stored().getMetadata();
        metadata.setCreationTimestamp(Instant.ofEpochSecond(sources.size()).toString());
        metadata.setDeletionTimestamp(null);
        if (resource.stored() instanceof CachePolicy policy) {
            sources.add(new Source(resource.manifest(), PolicyReader.read(policy)));
        } else if (resource.stored() instanceof RateLimitPolicy policy) {
            sources.add(new Source(resource.manifest(), withKeys(resource.manifest(), policy)));
        }
    }

    private Policy withKeys(Manifest manifest, RateLimitPolicy policy) {
        ResolvedJwt jwt = ResolvedJwt.of(policy, name -> others.usableSecret(manifest.namespace(), name));
        List<String> errors = new ArrayList<>(jwt.errors());
        for (int i = 0; jwt.json() != null && i < jwt.json().path("issuers").size(); i++) {
            JwtIssuer.JwksSecretRef ref =
                    policy.getSpec().getJwt().getIssuers().get(i).getJwksSecretRef();
            if (ref == null || options.complete() || others.hasSecret(manifest.namespace(), ref.getName())) {
                continue;
            }
            String field = "spec.jwt.issuers[" + i + "].jwksSecretRef";
            errors.removeIf(error -> error.startsWith(field));
            ((ObjectNode) jwt.json().get("issuers").get(i))
                    .put("jwks", Report.NO_KEYS)
                    .remove("jwksSecretRef");
            findings.add(manifest.finding(
                    Severity.unchecked,
                    ASSUMED,
                    field + ": Secret " + ref.getName()
                            + " is not in the files, so no token of this issuer is valid here"));
        }
        return PolicyReader.read(policy, jwt.json(), errors);
    }

    private void compile() {
        List<Policy> all = sources.stream().map(Source::policy).toList();
        Map<String, Map<String, String>> labels = new HashMap<>();
        for (Policy policy : all) {
            index.put(policy);
            labels.put(
                    policy.id().namespace(),
                    Map.of(OtherObjects.NAME_LABEL, policy.id().namespace()));
        }
        facts.putAll(servers.facts(all));
        List<WorkloadInputs> workloads = all.stream()
                .flatMap(policy -> policy.targets().workloads().stream())
                .distinct()
                .map(workload -> {
                    List<Policy> policies = index.ofWorkload(workload);
                    return new WorkloadInputs(
                            workload,
                            new WorkloadInputs.Presence(targets.exists(workload), Set.of()),
                            policies,
                            facts,
                            index.overlapping(policies),
                            labels,
                            null,
                            targets.routes(workload, policies));
                })
                .toList();
        KeyPrefixOwnership ownership = new KeyPrefixOwnership();
        // The first round grants the key prefixes. The second gives the verdicts that the operator settles on.
        workloads.forEach(ownership::decide);
        workloads.forEach(inputs -> resolutions.put(inputs.workload(), ownership.decide(inputs)));
    }

    private void report(Source source) {
        Policy policy = source.policy();
        Manifest manifest = source.manifest();
        policy.validation()
                .errors()
                .forEach(error -> findings.add(manifest.finding(
                        Severity.error, policy.validation().condition().reason(), error)));
        policy.targets().workloads().forEach(workload -> report(source, workload));
        Stream.concat(SpecConditions.ofValues(policy).stream(), SpecConditions.exposedCredentials(policy).stream())
                .forEach(condition -> findings.add(manifest.findingAt(
                        condition
                                .message()
                                .substring(Math.max(0, condition.message().indexOf("spec."))),
                        Severity.warning,
                        condition.reason(),
                        condition.message())));
        UndeclaredQueues.of(policy, index::ofWorkload, workload -> SidecarCheck.jobQueues(others, workload))
                // The workload's CachePolicy may be in other files.
                .filter(condition -> policy.id().kind() == PolicyKind.CACHE || options.complete())
                .ifPresent(condition -> findings.add(
                        manifest.findingAt("spec.queues", Severity.warning, condition.reason(), condition.message())));
        Stream.concat(servers.assumptions(policy).stream(), targets.assumptions(policy).stream())
                .forEach(assumption -> findings.add(manifest.finding(Severity.unchecked, ASSUMED, assumption)));
    }

    private void report(Source source, Workload workload) {
        Policy policy = source.policy();
        Acceptance acceptance =
                resolutions.get(workload).decisions().get(policy.id()).acceptance();
        if (RateLimitService.is(workload)) {
            acceptance = acceptance.warning(ProxyWarnings.inRateLimitService(policy));
        } else if (others.asksForSidecar(workload)) {
            acceptance = acceptance.warning(ProxyWarnings.inSidecar(policy, workload));
        }
        acceptance
                .problems()
                .forEach(problem -> findings.add(source.manifest()
                        .finding(Severity.error, problem.reason().name(), problem.message())));
        Optional<String> evictedQuotas = QuotaRisks.eviction(policy, facts);
        for (String warning : acceptance.warnings()) {
            if (evictedQuotas.equals(Optional.of(warning))) {
                String reason = Accepted.UNSAFE_EVICTION.with(warning).reason();
                outsideDocuments.add(source.manifest().finding(Severity.error, reason, warning));
            } else {
                findings.add(source.manifest().finding(Severity.warning, WARNING, warning));
            }
        }
        acceptance
                .recommendations()
                .forEach(text -> findings.add(source.manifest().finding(Severity.note, "Recommendation", text)));
    }
}
