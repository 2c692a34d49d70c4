package io.redtier.testredis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ReservedPortsTest {
    @Test
    void aPortStaysReservedAfterItsServerHasStopped() throws IOException {
        int port = ReservedPorts.next();
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();

        assertThat(ReservedPorts.reserve(port)).isFalse();
    }
}
