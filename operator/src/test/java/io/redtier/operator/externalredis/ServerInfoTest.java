package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerInfoTest {

    @Test
    void theLinkOfARelayIsNotListedAsAReplica() {
        ServerInfo info = ServerInfo.parse("""
                role:master
                slave0:ip=10.0.0.7,port=0,state=online,offset=14,lag=0
                slave1:ip=10.0.0.8,port=6379,state=online,offset=14,lag=0
                """);

        assertThat(info.replicas()).containsExactly("10.0.0.8:6379");
    }
}
