package io.redtier.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.document.Network;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only compares addresses: nothing is resolved, and nothing is sent. */
class AddressRuleTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "''; 10.0.0.1; true",
                "''; 127.0.0.1; true",
                "''; 169.253.255.255; true",
                "''; 169.254.1.1; false",
                "''; ::ffff:169.254.1.1; false",
                "''; fe80::1; false",
                "''; febf::1; false",
                "''; 0.0.0.0; false",
                "''; ::; false",
                "''; 224.0.0.1; false",
                "''; 100.100.100.200; false",
                "''; 168.63.129.16; false",
                "''; fd00:ec2::254; false",
                "''; fd20:ce::254; false",
                "''; fd00:ec2::255; true",
                "10.0.0.0/8; 10.1.2.3; true",
                "10.0.0.0/8; 192.168.0.1; false",
                "10.0.0.0/8; fd00::1; false",
                "!10.0.0.0/8; 10.1.2.3; false",
                "!10.0.0.0/8; 192.168.0.1; true",
                "10.0.0.0/8, !10.96.0.0/12; 10.96.0.1; false",
                "10.96.0.7, !10.96.0.0/12; 10.96.0.7; true",
                "10.0.0.0/8, !10.0.0.0/8; 10.0.0.1; false",
                "0.0.0.0/0; 169.254.1.1; false",
                "100.64.0.0/10; 100.100.100.200; false",
                "169.254.20.0/24; 169.254.20.1; true"
            })
    void theMostSpecificNetworkDecides(String rule, String address, boolean allowed) {
        assertThat(AddressRule.parse(rule).allows(Network.address(address).orElseThrow()))
                .isEqualTo(allowed);
    }

    @Test
    void aHostIsDeniedIfOneOfItsAddressesIs() {
        assertThatThrownBy(() -> AddressRule.parse("!10.0.0.2")
                        .require(
                                Network.address("10.0.0.1").orElseThrow(),
                                Network.address("10.0.0.2").orElseThrow()))
                .hasMessageStartingWith("10.0.0.2 is not an allowed address");
    }

    @Test
    void rejectsAnInvalidBlock() {
        assertThatThrownBy(() -> AddressRule.parse("10.0.0.0/8,!redis.example"))
                .hasMessageContainingAll("REDTIER_EGRESS", "redis.example");
    }
}
