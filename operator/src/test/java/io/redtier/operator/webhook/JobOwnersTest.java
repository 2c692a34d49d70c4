package io.redtier.operator.webhook;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JobOwnersTest {

    @Test
    void hangingLookupsOfOneNamespaceLeaveThreadsForOthers() throws Exception {
        AtomicInteger started = new AtomicInteger();
        CompletableFuture<Void> apiServer = new CompletableFuture<>();
        JobOwners owners = new JobOwners((KubernetesClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {KubernetesClient.class}, (proxy, method, arguments) -> {
                    started.incrementAndGet();
                    apiServer.join();
                    throw new KubernetesClientException("forbidden", 403, null);
                }));
        try {
            for (int i = 0; i < 50; i++) {
                var unused = owners.find("caller", request("busy", "job-" + i));
            }
            var unusedNamespace = owners.find("caller", request("other", "job"));
            var unusedCaller = owners.find("other", request("busy", "job-49"));

            eventually().untilAsserted(() -> assertThat(started).hasValue(6 + 1 + 1));
            assertThat(owners.find("caller", request("busy", "not/a/name"))).isCompletedWithValue(JobOwner.NONE);
        } finally {
            apiServer.complete(null);
        }
    }

    private static JsonNode request(String namespace, String job) throws IOException {
        return AdmissionReviews.request("""
                {"request": {"namespace": "%s", "object": {"metadata": {"ownerReferences": [
                  {"apiVersion": "batch/v1", "kind": "Job", "name": "%s", "uid": "1", "controller": true}]}}}}
                """.formatted(namespace, job));
    }
}
