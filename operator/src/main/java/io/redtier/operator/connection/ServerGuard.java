package io.redtier.operator.connection;

import java.net.InetAddress;

/** Decides whether a {@link Requester} may use a server. Both methods throw {@link ConnectionDeniedException}. */
public interface ServerGuard {

    /** Allows every server. */
    ServerGuard NONE = new ServerGuard() {
        @Override
        public void checkAddress(Requester requester, InetAddress address) {}

        @Override
        public void checkServer(Requester requester, String info) {}
    };

    /** Called before anything is sent to the address. */
    void checkAddress(Requester requester, InetAddress address);

    /** Called with the reply to {@code INFO server}, before the connection is used. */
    void checkServer(Requester requester, String info);
}
