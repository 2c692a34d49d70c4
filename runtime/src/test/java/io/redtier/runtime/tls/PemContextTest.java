package io.redtier.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.NodeCertificate;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PemContextTest {

    @Test
    void connectionsWithTheSameCertificatesShareTheKeyStoreButNoSessions() throws IOException {
        String authority = NodeCertificate.get().certificate();
        String identity = authority + NodeCertificate.get().key();

        assertThat(PemContext.managers(authority, identity))
                .isSameAs(PemContext.managers(authority, identity))
                .isNotSameAs(PemContext.managers(authority, ""));
        assertThat(PemContext.of(authority, identity).getClientSessionContext())
                .isNotSameAs(PemContext.of(authority, identity).getClientSessionContext());
    }
}
