package io.redtier.operator.chart;

import static io.redtier.testredis.Programs.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.chart.PrometheusProcess.Alarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An embedded cluster with the chart and a Prometheus that watches it. */
record MonitoredCluster(EmbeddedCluster kubernetes, Shell shell, PrometheusProcess prometheus, String ask)
        implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(4);

    /** The function by which the runbooks ask a node. */
    private static final Pattern ASK = Pattern.compile("(?m)^redis\\(\\) .*$");

    /** @param thresholds see {@link PrometheusProcess} */
    static MonitoredCluster start(Path folder, String... thresholds) throws IOException {
        assumeInstalled(PrometheusProcess.isHere(), "no Prometheus; ./redtier test brings one where it can");
        Matcher function = ASK.matcher(Files.readString(Path.of("../docs/runbooks.md")));
        assertThat(function.find()).isTrue();
        EmbeddedCluster kubernetes = EmbeddedCluster.builder()
                .images(Path.of("../dev/demo/images.json"))
                .volumeRefresh(Duration.ofSeconds(1))
                .start();
        Shell shell = new Shell(kubernetes, folder);
        shell.run("helm install redtier ../helm/redtier --namespace redtier-system --create-namespace --set replicas=1"
                + " --wait --timeout 8m");
        MonitoredCluster all = new MonitoredCluster(
                kubernetes,
                shell,
                new PrometheusProcess(shell, folder.resolve("prometheus"), List.of(thresholds)),
                function.group());
        all.awaitFigure("redtier_operator_acting == 1");
        return all;
    }

    /** Runs a command on the node {@code shop-0}, as the runbooks do. */
    void redis(String namespace, String command) {
        shell.run(ask.replace("-n shop", "-n " + namespace) + "\nredis shop-0 " + command + " | tail -n 3");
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
