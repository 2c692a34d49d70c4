package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.operator.Labels;
import io.redtier.runtime.tls.PemContext;
import java.io.IOException;
import javax.net.ssl.SSLSocket;

/** Which CA the pods of a RedisCluster use, by handshakes with each of them. */
final class PresentedCertificates {

    private PresentedCertificates() {}

    /** Returns whether a client that trusts only {@code ca} can verify all Redis and sentinel pods. */
    static boolean areAllIssuedBy(ClusterUnderTest shop, String ca) {
        return areIssuedBy(shop, Labels.REDIS, 6379, ca) && areIssuedBy(shop, Labels.SENTINEL, 26379, ca);
    }

    /** Returns the first CA of the binding, which is the one that signs. */
    static String signingCa(ClusterUnderTest shop) {
        return shop.binding().get("ca.crt").replaceFirst("(?s)(-----END CERTIFICATE-----\n).*", "$1");
    }

    private static boolean areIssuedBy(ClusterUnderTest shop, String component, int port, String ca) {
        for (Pod pod : shop.pods(component)) {
            if (pod.getStatus().getPodIP() == null) {
                return false;
            }
            try (SSLSocket socket = (SSLSocket) PemContext.of(ca, "")
                    .getSocketFactory()
                    .createSocket(pod.getStatus().getPodIP(), port)) {
                socket.setSoTimeout(5_000);
                socket.startHandshake();
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }
}
