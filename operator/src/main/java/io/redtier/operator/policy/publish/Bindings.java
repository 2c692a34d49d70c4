package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.operator.policy.publish.WorkloadUsers.Login;
import io.redtier.operator.policy.redis.DocumentSigner;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The binding Secrets of workloads, and the users that they name. Thread-safe for different workloads. */
public final class Bindings {

    /** How long a restore may take from the Secrets of a namespace to its policies. */
    private static final Duration RESTORE_TIME = Duration.ofHours(1);

    private final PolicyWatch watch;

    Bindings(PolicyWatch watch) {
        this.watch = watch;
    }

    /**
     * A binding that has yet to be written.
     *
     * @param before the Secret as it is; null if there is none
     * @param users the users on the clusters that ask for a password
     * @param rotated the clusters for which the binding replaces a password
     */
    record Prepared(Secret wanted, Secret before, Map<ClusterId, AclUser> users, Set<ClusterId> rotated) {

        @Override
        public String toString() {
            return "Prepared"; // never the passwords
        }
    }

    /**
     * Returns the binding of a workload, and tells each RedisCluster of the user that it names.
     *
     * @param signer whose key it gets
     * @param prefixes of the keys that the workload needs on each cluster of the document
     */
    Prepared prepare(
            PolicyDocument document,
            ClusterEndpoints.Known known,
            List<Policy> owners,
            WorkloadUsers users,
            DocumentSigner signer,
            Map<ClusterId, SortedSet<String>> prefixes) {
        Secret before = secret(document.workload());
        Binding binding = new Binding(before == null ? null : before.getData(), clientPrefixes(document, owners));
        Map<ClusterId, AclUser> told = new TreeMap<>();
        Set<ClusterId> rotated = new TreeSet<>();
        prefixes.forEach((id, needed) -> {
            Optional<ClusterObject> cluster = watch.cluster(id);
            if (cluster.isEmpty() || !known.passwords().containsKey(id)) {
                binding.keep(id.bindingPath());
                return;
            }
            ClusterFacts facts = cluster.get().facts();
            Map<String, String> entries = known.entries().getOrDefault(id, Map.of());
            if (known.passwords().get(id).isEmpty() || known.shared().containsKey(id)) {
                binding.add(facts, known.shared().get(id), entries);
                users.remove(id);
            } else {
                Login login = users.login(cluster.get(), id, before);
                binding.add(facts, login, entries);
                told.put(id, users.define(cluster.get(), id, login, needed));
                PasswordEntry.read(before, id.bindingPath() + "password")
                        .filter(password -> !password.equals(login.password()))
                        .ifPresent(password -> rotated.add(id));
            }
        });
        // For instances that have yet to load the document without them.
        users.present().stream().filter(id -> !prefixes.containsKey(id)).forEach(id -> binding.keep(id.bindingPath()));
        binding.addSigningKey(signer.key(before));
        return new Prepared(
                PublishedObjects.bindingSecret(document.workload(), binding.data(), owners), before, told, rotated);
    }

    void write(Prepared binding) {
        write(binding.wanted(), binding.before());
    }

    /** Returns the prefix of the oldest prefix-only policy on each Redis, so that a new policy redirects no client. */
    private static Map<ClusterId, String> clientPrefixes(PolicyDocument document, List<Policy> owners) {
        Map<ClusterId, String> prefixes = new LinkedHashMap<>();
        owners.stream()
                .filter(policy -> policy.id().kind() == PolicyKind.CACHE)
                .sorted(Policy.BY_AGE)
                .map(policy -> document.prefixes().get(policy.id().source()))
                .filter(Objects::nonNull)
                .forEach(entry -> prefixes.putIfAbsent(ClusterId.parse(entry.cluster()), entry.keyPrefix()));
        return prefixes;
    }

    /**
     * Reduces the binding of a workload without policies to the credentials of its remaining users, for instances that
     * run on and for policies that come back; deletes it with the last of them.
     */
    void withdraw(Workload workload, WorkloadUsers users, DocumentSigner signer) {
        Secret before = secret(workload);
        // New pods of a rate limit service cannot start without the Secret.
        boolean mounted = watch.serviceObjects().isServing(workload);
        if (before == null && !mounted) {
            return;
        }
        Binding binding = new Binding(before == null ? null : before.getData());
        new TreeSet<>(users.present()).forEach(id -> binding.keep(id.bindingPath()));
        if (binding.data().isEmpty() && !mounted) {
            watch.secrets().delete(before);
        } else {
            binding.addSigningKey(signer.key(before));
            // Owned by no policy: Kubernetes would delete it with the last one.
            write(PublishedObjects.bindingSecret(workload, binding.data(), List.of()), before);
        }
    }

    /** Returns whether the binding is new and has no owner at all. Its users and policies may then still be to come. */
    boolean isBeingRestored(Workload workload, Instant now) {
        Secret binding = secret(workload);
        return binding != null
                && binding.getMetadata().getOwnerReferences().isEmpty()
                && Instant.parse(binding.getMetadata().getCreationTimestamp())
                        .plus(RESTORE_TIME)
                        .isAfter(now);
    }

    private void write(Secret wanted, Secret before) {
        Secret desired = watch.installation().own(wanted);
        if (!PublishedObjects.isAsDesired(desired, before)) {
            watch.secrets().apply(desired);
        }
    }

    /** The Secret with the binding; null if there is none. */
    Secret secret(Workload workload) {
        return watch.secrets().get(workload.namespace(), PublishedNames.bindingSecret(workload));
    }

    /**
     * The entries of a binding Secret, in the layout of the Service Binding specification: for each cluster with its
     * prefix, and for the default cluster without, for consumers that know one binding only. Pure once filled; not
     * thread-safe.
     */
    public static final class Binding {

        private final Map<String, String> data = new TreeMap<>();
        private final Map<String, String> before;
        private final Map<ClusterId, String> clientPrefixes;

        /** The binding path of the default cluster: the first with a client prefix, or else the first by name. */
        private String defaultPath;

        /**
         * An empty binding.
         *
         * @param before the entries of the Secret as it is, in Base64; may be null
         */
        public Binding(Map<String, String> before) {
            this(before, Map.of());
        }

        /**
         * Creates an empty binding for a workload that may have ordinary Redis clients.
         *
         * @param clientPrefixes the key prefixes of prefix-only policies, starting with the default cluster
         */
        public Binding(Map<String, String> before, Map<ClusterId, String> clientPrefixes) {
            this.before = before == null ? Map.of() : before;
            this.clientPrefixes = clientPrefixes;
            this.defaultPath = clientPrefixes.keySet().stream()
                    .findFirst()
                    .map(ClusterId::bindingPath)
                    .orElse(null);
        }

        /**
         * Adds a cluster; call in the order of their names.
         *
         * @param login of the workload's user; null if none is needed
         * @param more entries, such as those by which nodes are verified and the workload proves who it is
         */
        public void add(ClusterFacts cluster, Login login, Map<String, String> more) {
            Map<String, String> entries = new TreeMap<>();
            entries.put("type", "redis");
            entries.put("provider", "redtier");
            entries.put("host", cluster.primaryHost());
            entries.put("port", Integer.toString(cluster.primaryPort()));
            entries.put("uri", uri(cluster, login));
            entries.put("mode", cluster.mode().name());
            if (cluster.tls()) {
                entries.put("tls", "true");
            }
            entries.putAll(more);
            if (login != null) {
                if (login.user() != null) {
                    entries.put("username", login.user());
                }
                entries.put("password", login.password());
                // Sentinels that something else runs have logins of their own. A Standalone may become Sentinel, and
                // pods receive the new document long before the kubelet refreshes this Secret.
                if (cluster.mode() != ClusterEntry.Mode.Cluster && cluster.id().kind() == ClusterKind.RedisCluster) {
                    entries.put("sentinel-username", login.user());
                    entries.put("sentinel-password", login.password());
                }
            }
            if (clientPrefixes.containsKey(cluster.id())) {
                addClientEntries(cluster, entries);
            }
            Map<String, String> encoded = new TreeMap<>();
            entries.forEach((name, value) -> encoded.put(name, SecretData.encode(value)));
            put(cluster.id().bindingPath(), encoded);
        }

        /** Adds what the library reads from the policy document, with the names of a RedisCluster's binding Secret. */
        private void addClientEntries(ClusterFacts cluster, Map<String, String> entries) {
            entries.put("key-prefix", clientPrefixes.get(cluster.id()));
            // Spring Cloud Bindings reads a username only from url.
            if (entries.containsKey("username")) {
                entries.put("url", entries.get("uri"));
            }
            List<String> endpoints = cluster.route().endpoints();
            if (cluster.mode() == ClusterEntry.Mode.Cluster) {
                entries.put("cluster.nodes", String.join(",", endpoints));
            } else if (cluster.mode() == ClusterEntry.Mode.Sentinel) {
                entries.put("sentinel-host", ExternalAddresses.host(endpoints.get(0)));
                entries.put("sentinel-port", Integer.toString(ExternalAddresses.port(endpoints.get(0))));
                entries.put("primary-name", cluster.route().primaryName());
            }
        }

        /** Keeps what the Secret has for a cluster whose connection isn't known at present. */
        public void keep(String bindingPath) {
            Map<String, String> kept = new TreeMap<>();
            before.forEach((name, value) -> {
                if (name.startsWith(bindingPath)) {
                    kept.put(name.substring(bindingPath.length()), value);
                }
            });
            put(bindingPath, kept);
        }

        /** Adds the key with which the operator signs documents. */
        void addSigningKey(String key) {
            data.put(DocumentSignature.KEY_ENTRY, SecretData.encode(key));
        }

        /** The entries, in Base64. */
        public Map<String, String> data() {
            return data;
        }

        private void put(String bindingPath, Map<String, String> entries) {
            entries.forEach((name, value) -> data.put(bindingPath + name, value));
            if (defaultPath == null || defaultPath.equals(bindingPath)) {
                data.putAll(entries);
                defaultPath = bindingPath;
            }
        }

        /** A login that is given may have any characters. */
        private static String escaped(String text) {
            return text == null
                    ? ""
                    : URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
        }

        private static String uri(ClusterFacts cluster, Login login) {
            String user = login == null ? "" : escaped(login.user()) + ":" + escaped(login.password()) + "@";
            return (cluster.tls() ? "rediss://" : "redis://")
                    + user
                    + ExternalAddresses.join(cluster.primaryHost(), cluster.primaryPort());
        }
    }
}
