package io.redtier.operator.rediscluster.tls;

import io.redtier.operator.rediscluster.model.BlockingError;
import java.util.Optional;

/**
 * The certificates that the pods should have in one reconciliation. Immutable.
 *
 * @param files empty if no pod needs a certificate
 * @param clientAuthentication whether Redis asks for client certificates now: no, optional or yes
 * @param error why the user's certificate is rejected, so that the previous files stay
 */
public record PreparedTls(Optional<TlsFiles> files, String clientAuthentication, Optional<BlockingError> error) {
    public static final PreparedTls NONE = new PreparedTls(Optional.empty(), "no", Optional.empty());
}
