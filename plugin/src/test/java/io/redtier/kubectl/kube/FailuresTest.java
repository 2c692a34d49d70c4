package io.redtier.kubectl.kube;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What kubectl 1.35 says, and what becomes of it. */
class FailuresTest {

    @Test
    void keepsTheRemedyOfALongRejection() {
        assertThat(Failures.of(
                        "Error from server (Invalid): " + "field ".repeat(300) + "is invalid; set replicas to 2"))
                .hasMessageEndingWith("set replicas to 2");
    }

    @Test
    void theLastLineCounts() {
        PluginFailure failure = Failures.of("""
            E1221 17:00:00.000000    4711 memcache.go:265] "Unhandled Error" err="couldn't get current server API group list"
            The connection to the server 127.0.0.1:1 was refused - did you specify the right host or port?
            """);

        assertThat(failure)
                .hasMessage("the API server does not respond: The connection to the server"
                        + " 127.0.0.1:1 was refused - did you specify the right host or port?");
        assertThat(failure.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aKubeconfigWithoutAClusterIsNamedAsTheReason() {
        PluginFailure failure = Failures.of(
                "The connection to the server localhost:8080 was refused - did you specify the right host or port?");

        assertThat(failure).hasMessageContaining("the kubeconfig names no cluster; set --kubeconfig or --context");
        assertThat(failure.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void noRightsAndNoSuchThingAreToldApart() {
        assertThat(Failures.of(
                        "Error from server (Forbidden): pods is forbidden: User \"ann\" cannot list resource \"pods\""))
                .hasMessage("permission denied: pods is forbidden: User \"ann\" cannot list resource \"pods\"");
        assertThat(Failures.of("Error from server (NotFound): redisclusters.redtier.io \"shpo\" not found")
                        .exitCode())
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(Failures.of("error: the server doesn't have a resource type \"redisclusters\""))
                .hasMessageStartingWith("Redtier's CRDs are not installed in this Kubernetes cluster");
    }
}
