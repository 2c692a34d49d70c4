package io.redtier.kubectl.command;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.testredis.NodeCertificate;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Creates RedisClusters and their pods without an operator. The pods have the files that the operator mounts. */
record CliPods(KubernetesClient client) {
    static final String PASSWORD = "Kirschkuchen$HOME";

    /** Options of a server that requires a client certificate and a named administrator. */
    static final String SECURED = "--port 0 --tls-port 6379 --tls-cluster yes --tls-cert-file /etc/redtier/tls/tls.crt"
            + " --tls-key-file /etc/redtier/tls/tls.key --tls-ca-cert-file /etc/redtier/tls/ca.crt --user default off"
            + " --user admin on allkeys allcommands \">$(cat /etc/redtier/auth/password)\"";

    /**
     * Creates a RedisCluster whose status names pod 0 as the primary.
     *
     * @param transport empty for neither TLS nor a password
     */
    void createCluster(String name, String spec, String transport) {
        RedisCluster cluster = Serialization.unmarshal("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: %1$s, namespace: default}
                spec: {version: "7.0", memory: {maxMemory: 64Mi}, %2$s}
                status: {nodes: [{pod: %1$s-0, role: Primary, ready: true}]}
                """.formatted(name, spec), RedisCluster.class);
        client.resource(cluster).create();
        client.resource(cluster).patchStatus();
        SecretBuilder files = new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .endMetadata();
        if (!transport.isEmpty()) {
            NodeCertificate node = NodeCertificate.get();
            files.addToStringData(Map.of("transport", transport, "username", "admin", "password", PASSWORD))
                    .addToStringData(
                            Map.of("ca.crt", node.certificate(), "tls.crt", node.certificate(), "tls.key", node.key()));
        }
        client.resource(files.build()).create();
    }

    /** Creates a CachePolicy with the queue "mails", and its published document. */
    void createQueue(String policy, String cluster) {
        client.resourceList("""
                apiVersion: redtier.io/v1
                kind: CachePolicy
                metadata: {name: %2$s, namespace: default}
                spec:
                  clusterRef: {name: %1$s}
                  targetRefs: [{kind: Deployment, name: worker}]
                  keyPrefix: "worker:"
                  queues: {mails: {}}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: %2$s, namespace: default, labels: {redtier.io/component: policy}}
                data:
                  policies.json: |
                    {"schemaVersion": 1, "generation": 1,
                     "workload": {"namespace": "default", "kind": "Deployment", "name": "worker"},
                     "clusters": {"default/%1$s": {"mode": "Standalone", "endpoints": ["127.0.0.1:6379"]}},
                     "queues": {"mails": {"cluster": "default/%1$s", "policy": "default/%2$s", "keyPrefix": "worker:"}}}
                """.formatted(cluster, policy)).create();
    }

    void createPod(String cluster, String name, String component, String image, String options) {
        client.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %2$s, namespace: default, labels: {redtier.io/cluster: %1$s, redtier.io/component: %3$s}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: %3$s
                      image: %4$s
                      command: [sh, -c, 'cd /tmp; touch conf; exec redis-server conf --bind $POD_IP --bind-source-addr $POD_IP --protected-mode no %5$s']
                      env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
                      readinessProbe: {tcpSocket: {port: %6$s}, periodSeconds: 1}
                      volumeMounts:
                        - {name: files, mountPath: /etc/redtier/config}
                        - {name: files, mountPath: /etc/redtier/auth}
                        - {name: files, mountPath: /etc/redtier/tls}
                        - {name: tmp, mountPath: /tmp}
                  volumes: [{name: files, secret: {secretName: %1$s}}, {name: tmp, emptyDir: {}}]
                """.formatted(
                                cluster, name, component, image, options, component.equals("sentinel") ? 26379 : 6379))
                .create();
    }

    /** Waits until a pod is ready, and returns its address. */
    String awaitAddress(String pod) {
        return client.pods()
                .inNamespace("default")
                .withName(pod)
                .waitUntilReady(1, TimeUnit.MINUTES)
                .getStatus()
                .getPodIP();
    }
}
