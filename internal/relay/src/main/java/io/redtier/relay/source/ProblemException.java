package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.contract.AddressRule;
import io.redtier.runtime.protocol.ErrorReplyException;
import io.redtier.runtime.protocol.NodeAddress;
import java.io.IOException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** A problem that the relay reports in its status. */
public final class ProblemException extends Exception {
    private static final long serialVersionUID = 1;
    private static final int QUOTED_LENGTH = 40;

    private final transient Problem problem;

    public ProblemException(Problem problem) {
        super(problem.message());
        this.problem = problem;
    }

    public ProblemException(Reason reason, String message) {
        this(new Problem(reason, printable(message), null));
    }

    /** Explains why a connection or a command failed. The remedy precedes the details, because long messages are truncated. */
    public static ProblemException of(NodeAddress server, String command, IOException failure) {
        String text = String.valueOf(failure.getMessage());
        if (failure instanceof ErrorReplyException) {
            if (text.startsWith("NOAUTH")) {
                return new ProblemException(
                        Reason.AuthenticationFailed,
                        "the source requires a password; add a secretRef to the ExternalRedis (" + server + ")");
            }
            if (text.startsWith("NOPERM") || text.startsWith("ERR")) {
                return new ProblemException(
                        Reason.ReplicationDenied,
                        "the source denies " + command + "; allow the command for the user of the ExternalRedis, or"
                                + " import RDB files with spec.restoreFrom");
            }
        }
        if (failure instanceof AddressRule.DeniedException) {
            return new ProblemException(Reason.SourceUnreachable, text);
        }
        if (failure instanceof SSLException) {
            return new ProblemException(
                    Reason.SourceUnreachable,
                    "TLS with the source failed; check spec.tls of the ExternalRedis (" + server + ": " + text + ")");
        }
        String cause = failure instanceof UnknownHostException ? "unknown host" : text;
        return new ProblemException(
                Reason.SourceUnreachable,
                "the source is unavailable; check that it runs and that the relay pod can reach it (" + server + ": "
                        + cause.substring(0, Math.min(cause.length(), QUOTED_LENGTH)) + ")");
    }

    public Problem problem() {
        return problem;
    }

    /** Messages contain text from the source, and end up in logs and terminals. */
    private static String printable(String text) {
        return text.replaceAll("[^\\x20-\\x7e]", "?");
    }
}
