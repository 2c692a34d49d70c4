package io.redtier.operator.chart;

import static io.redtier.testredis.Programs.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.chart.PrometheusProcess.Alarm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An embedded cluster with the chart and a Prometheus that watches it. */
record MonitoredCluster(EmbeddedCluster kubernetes, Shell shell, PrometheusProcess prometheus)
        implements AutoCloseable {

    /** Shorter than the five minutes after which time alone fires or clears many alerts. */
    static final Duration PATIENCE = Duration.ofMinutes(4);

    /** @param thresholds see {@link PrometheusProcess} */
    static MonitoredCluster start(Path folder, String... thresholds) throws IOException {
        return start(folder, 1, thresholds);
    }

    static MonitoredCluster start(Path folder, int nodes, String... thresholds) throws IOException {
        assumeInstalled(PrometheusProcess.isHere(), "no Prometheus; ./redtier test brings one where it can");
        EmbeddedCluster kubernetes = EmbeddedCluster.builder()
                .nodes(nodes)
                .images(Path.of("../dev/demo/images.json"))
                .volumeRefresh(Duration.ofSeconds(1))
                .start();
        Shell shell = new Shell(kubernetes, folder);
        shell.run("helm install redtier ../helm/redtier --namespace redtier-system --create-namespace --set replicas=1"
                + " --wait --timeout 8m");
        MonitoredCluster all = new MonitoredCluster(
                kubernetes, shell, new PrometheusProcess(shell, folder.resolve("prometheus"), List.of(thresholds)));
        all.awaitFigure("redtier_operator_acting == 1");
        return all;
    }

    /** Runs a command in the pod {@code shop-0}, and fails if Redis rejects it. */
    void redis(String namespace, String command) {
        shell.run("kubectl exec -n " + namespace + " shop-0 -c redis -- sh -c"
                + " 'REDISCLI_AUTH=$(cat /etc/redtier/auth/password) redis-cli -e -h $POD_IP \"$@\"' sh " + command
                + " | tail -n 3");
    }

    /** Waits until a query finds something. */
    void awaitFigure(String query) {
        await(query).atMost(PATIENCE).until(() -> prometheus.has(query));
    }

    /** Names of the alarms that fire in a namespace. */
    List<String> firing(String namespace) {
        return prometheus.firing().stream()
                .filter(alarm -> alarm.namespace().equals(namespace))
                .map(Alarm::name)
                .toList();
    }

    /** Waits until these fire; each says where it is, in words, too. */
    void awaitAlarms(String namespace, String... names) {
        await("alarms of " + namespace).atMost(PATIENCE).untilAsserted(() -> assertThat(firing(namespace))
                .contains(names));
        assertThat(prometheus.firing())
                .filteredOn(alarm -> alarm.namespace().equals(namespace))
                .allSatisfy(alarm -> assertThat(alarm.description()).contains(namespace));
    }

    @Override
    public void close() {
        prometheus.close();
        kubernetes.close();
    }
}
