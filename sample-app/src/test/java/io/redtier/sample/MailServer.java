package io.redtier.sample;

import com.icegreen.greenmail.user.MessageDeliveryHandler;
import com.icegreen.greenmail.user.UserException;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An SMTP server on a free port of the loopback interface, which keeps what it gets. */
final class MailServer implements AutoCloseable {
    private final GreenMail server = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    MailServer() {
        MessageDeliveryHandler mailboxes = server.getUserManager().getMessageDeliveryHandler();
        server.getUserManager().setMessageDeliveryHandler((mail, address) -> {
            if (refused.contains(address.getEmail())) {
                throw new UserException("no mailbox " + address.getEmail());
            }
            return mailboxes.handle(mail, address);
        });
        server.start();
    }

    /** How the app reaches it. */
    Map<String, String> settings() {
        return Map.of(
                "SMTP_HOST", "127.0.0.1",
                "SMTP_PORT", Integer.toString(server.getSmtp().getPort()),
                // The server offers STARTTLS with a self-signed certificate.
                "quarkus.mailer.start-tls", "DISABLED",
                "shop.campaign.batch-size", "10",
                "quarkus.log.category.\"com.icegreen\".level", "OFF");
    }

    /** Takes no mail for this address until told otherwise. */
    void refuse(String address) {
        refused.add(address);
    }

    /** Takes mail for everybody. */
    void refuseNobody() {
        refused.clear();
    }

    /** The mails that came, as they went over the wire. */
    GreenMail received() {
        return server;
    }

    @Override
    public void close() {
        server.stop();
    }
}
