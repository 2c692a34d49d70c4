package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.manifests.read.SourceFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SidecarCheckTest {

    private static final String TEMPLATE = """
            {metadata: {labels: {app: web, redtier.io/inject: "true"}, annotations: {}},
              spec: {containers: [{name: app, ports: [{name: http, containerPort: 8080}]}]}}""";
    private static final String SERVICE = """
            ---
            {apiVersion: v1, kind: Service, metadata: {name: front},
              spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}}
            """;
    private static final String DEPLOYMENT =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: " + TEMPLATE + "}}\n";
    private static final String CRON_JOB =
            "{apiVersion: batch/v1, kind: CronJob, metadata: {name: web}, spec: {jobTemplate: {spec: {template: "
                    + TEMPLATE + "}}}}\n";

    private static String check(String yaml) {
        return ManifestCheck.of(
                        List.of(new SourceFile("f", yaml.getBytes(StandardCharsets.UTF_8))), CheckOptions.DEFAULT)
                .findings()
                .stream()
                .map(finding -> finding.severity() + " " + finding.reason())
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "true"               | required                             | warning TargetPortIsNumber
            80, targetPort: 8080 | 8080                                 | warning TargetPortIsNumber
            ports: [             | ports: [null,                        | warning TargetPortIsNumber
            targetPort: 8080     | targetPort: http                     | ''
            targetPort: 8080     | targetPort: 9090                     | ''
            {app: web}           | {app: other}                         | ''
            name: front          | name: front, namespace: other        | ''
            "true"               | mount                                | ''
            "true"               | enabled                              | warning NotInjected
            "true"               | true                                 | error NotInjected
            name: http,          | ''                                   | warning NotInjected
            containers:          | hostNetwork: true, containers:       | warning NotInjected
            containerPort: 8080  | containerPort: $PORT                 | warning FieldValueInvalid
            {}                   | {redtier.io/app-protocol: h2}        | warning InvalidAnnotation, warning TargetPortIsNumber
            {}                   | {redtier.io/sidecar-cpu-limit: much} | warning InvalidAnnotation, warning TargetPortIsNumber
            """)
    void appliesTheRulesOfTheOperator(String text, String replacement, String findings) {
        assertThat(check((DEPLOYMENT + SERVICE).replace(text, replacement))).isEqualTo(findings);
        assertThat(check((CRON_JOB + SERVICE).replace(text, replacement))).isEqualTo(findings);
    }

    @Test
    void aPodThatRequiresTheSidecarAndCannotGetItIsAnError() {
        String pod = "{apiVersion: v1, kind: Pod, " + TEMPLATE.substring(1);

        assertThat(check(pod.replace("true", "required"))).isEqualTo("error NotInjected");
        assertThat(check(pod.replace("true", "check"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mails: {}, report: {}  | other: {}   | true
            mails: {}, reports: {} | other: {}   | false
            mails: {}              | reports: {} | false
            """)
    void warnsOfAQueueThatNoPolicyOfTheWorkerDeclares(String first, String second, boolean warns) {
        String policy = """
                ---
                {apiVersion: redtier.io/v1, kind: CachePolicy, metadata: {name: %1$s}, spec: {clusterRef: {name: r},
                  targetRefs: [{kind: Deployment, name: web}], keyPrefix: "%1$s:", queues: {%2$s}}}
                """;
        String worker = DEPLOYMENT.replace("{}", "{redtier.io/job-queues: 'mails,reports'}");

        String findings = check(worker + policy.formatted("a", first) + policy.formatted("b", second));

        assertThat(findings).doesNotContain("error");
        assertThat(findings.contains("warning UnknownQueue")).isEqualTo(warns);
        assertThat(check(worker)).as("without a policy in the files").isEmpty();
    }

    @Test
    void aReplacedServiceIsCheckedToo() {
        assertThat(check(DEPLOYMENT + SERVICE + SERVICE.replace("8080", "http")))
                .isEqualTo("warning TargetPortIsNumber");
    }
}
