package io.redtier.operator.rediscluster.podtemplate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodTemplateRulesTest {

    private static List<String> faults(String spec) {
        return PodTemplateRules.faults(
                        PodTemplates.shop("spec: " + spec).getSpec().getPodTemplate())
                .stream()
                .map(Fault::toString)
                .toList();
    }

    /** Each with the field and a part of the advice. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{hostNetwork: true}|hostNetwork|remove it",
                "{hostPID: true}|hostPID|remove it",
                "{tolerations: []}|tolerations|spec.scheduling.tolerations",
                "{affinity: {podAntiAffinity: {}}}|affinity.podAntiAffinity|spec.scheduling.node",
                "{hostNetwrk: true}|hostNetwrk|unknown field",
                "{securityContext: {runAsUser: redis}}|securityContext.runAsUser|kubectl explain pod.spec.securityContext.runAsUser",
                "{securityContext: {runAsUser: 0}}|securityContext.runAsUser|FromCluster",
                "{securityContext: {runAsNonRoot: false}}|securityContext.runAsNonRoot|remove it",
                "{securityContext: {seccompProfile: {type: Unconfined}}}|securityContext.seccompProfile|RuntimeDefault",
                "{securityContext: {sysctls: []}}|securityContext.sysctls|remove it",
                "{automountServiceAccountToken: true}|automountServiceAccountToken|serviceAccountName",
                "{volumes: [{name: a, hostPath: {path: /}}]}|volumes[0].hostPath|emptyDir",
                "{volumes: [{name: a, csi: {driver: a}}]}|volumes[0].csi|emptyDir",
                "{volumes: [{name: data, emptyDir: {}}]}|volumes[0]|another name",
                "{volumes: [{name: a, projected: {sources: [{serviceAccountToken: {path: a}}]}}]}|volumes[0].projected.sources[0].serviceAccountToken|serviceAccountName",
                "{containers: [{name: redis, image: a}]}|containers[0].image|spec.image",
                "{containers: [{name: redis, command: [a]}]}|containers[0].command|remove it",
                "{containers: [{name: redis, env: [{name: POD_IP, value: a}]}]}|containers[0].env[0]|POD_IP",
                "{containers: [{name: redis, volumeMounts: [{name: a, mountPath: /data/x}]}]}|containers[0].volumeMounts[0].mountPath|/mnt/a",
                "{containers: [{name: redis, volumeMounts: [{name: a, mountPath: /etc/}]}]}|containers[0].volumeMounts[0].mountPath|/mnt/a",
                "{containers: [{name: a}]}|containers[0].image|needs an image",
                "{containers: [{name: a, image: a}, {name: a, image: a}]}|containers[1]|another name",
                "{initContainers: [{name: redis, imagePullPolicy: Always}]}|initContainers[0]|another name",
                "{containers: [{name: a, image: a, securityContext: {privileged: true}}]}|containers[0].securityContext.privileged|remove it",
                "{containers: [{name: a, image: a, securityContext: {allowPrivilegeEscalation: true}}]}|containers[0].securityContext.allowPrivilegeEscalation|remove it",
                "{containers: [{name: a, image: a, securityContext: {capabilities: {add: [SYS_ADMIN]}}}]}|containers[0].securityContext.capabilities|NET_BIND_SERVICE",
                "{containers: [{name: a, image: a, securityContext: {capabilities: {drop: []}}}]}|containers[0].securityContext.capabilities|ALL",
                "{containers: [{name: a, image: a, ports: [{containerPort: 80, hostPort: 80}]}]}|containers[0].ports[0]|hostPort",
                "{containers: [{name: a, image: a, ports: [{containerPort: 6379}]}]}|containers[0].ports[0]|another one",
                "{containers: [{name: a, image: a, ports: [{containerPort: 80, name: redis}]}]}|containers[0].ports[0]|another one",
                "{containers: [{name: a, image: a, livenessProbe: {httpGet: {port: 80, host: other.example.com}}}]}|containers[0].livenessProbe.httpGet.host|remove host",
                "{containers: [{name: a, image: a, lifecycle: {postStart: {tcpSocket: {port: 80, host: other.example.com}}}}]}|containers[0].lifecycle.postStart.tcpSocket.host|remove host",
            })
    void saysWhereAndWhatToWrite(String spec, String path, String advice) {
        assertThat(faults(spec))
                .singleElement()
                .asString()
                .startsWith("spec.podTemplate.spec." + path + ": ")
                .contains(advice);
    }

    @Test
    void takesWhatPodSecurityRestrictedAllows() {
        assertThat(faults("""

                  serviceAccountName: redis
                  automountServiceAccountToken: true
                  imagePullSecrets: [{name: registry}]
                  schedulerName: other
                  securityContext: {runAsUser: 1001, runAsGroup: 0, fsGroup: 0, seccompProfile: {type: Localhost, localhostProfile: a}}
                  dnsConfig: {options: [{name: ndots, value: "2"}]}
                  hostAliases: [{ip: 10.0.0.1, hostnames: [a]}]
                  affinity: {nodeAffinity: {}, podAffinity: {}}
                  volumes:
                  - {name: tmp, emptyDir: {sizeLimit: 1Gi}}
                  - {name: more, projected: {sources: [{secret: {name: a}}, {serviceAccountToken: {path: token}}]}}
                  initContainers:
                  - {name: prepare, image: a, command: [sh, -c, ls]}
                  containers:
                  - name: redis
                    imagePullPolicy: Always
                    env: [{name: TZ, value: UTC}]
                    volumeMounts: [{name: tmp, mountPath: /tmp}]
                  - name: exporter
                    image: a
                    ports: [{containerPort: 9121, name: metrics}]
                    livenessProbe: {httpGet: {path: /, port: metrics}}
                    resources: {limits: {memory: 64Mi}}
                    securityContext: {capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}, readOnlyRootFilesystem: true}
                """)).isEmpty();
        assertThat(PodTemplateRules.faults(null)).isEmpty();
    }

    @Test
    void allFaultsAreToldAtOnce() {
        assertThat(faults("{hostIPC: true, hostUsers: true}")).hasSize(2);
    }
}
