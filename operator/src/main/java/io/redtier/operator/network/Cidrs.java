package io.redtier.operator.network;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.netty.util.NetUtil;
import io.redtier.runtime.document.Network;
import java.util.List;

/** Writes networks as Kubernetes requires from 1.36, which rejects host bits, as in {@code 10.0.0.1/8}. Pure. */
public final class Cidrs {

    private static final int ALL_BITS = 0xFF00;

    private Cidrs() {}

    public static NetworkPolicyPeer peer(String cidr) {
        return new NetworkPolicyPeerBuilder()
                .withNewIpBlock()
                .withCidr(normalized(cidr))
                .endIpBlock()
                .build();
    }

    /** @param cidrs null for none */
    public static List<String> normalized(List<String> cidrs) {
        return cidrs == null
                ? List.of()
                : cidrs.stream().map(Cidrs::normalized).distinct().toList();
    }

    /** Leaves a malformed network to the API server, whose error names the field. */
    private static String normalized(String cidr) {
        Network network;
        try {
            network = Network.parse(cidr);
        } catch (IllegalArgumentException malformed) {
            return cidr;
        }
        byte[] address = network.address().getAddress();
        for (int i = 0; i < address.length; i++) {
            int bits = Math.clamp(network.prefix() - (long) i * Byte.SIZE, 0, Byte.SIZE);
            address[i] = (byte) (address[i] & (ALL_BITS >> bits));
        }
        return NetUtil.bytesToIpAddress(address) + "/" + network.prefix();
    }
}
