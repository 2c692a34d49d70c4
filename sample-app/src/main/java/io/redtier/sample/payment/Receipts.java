package io.redtier.sample.payment;

import io.quarkus.mailer.Mail;
import io.quarkus.mailer.Mailer;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.runtime.Job;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.Workers;
import io.redtier.sample.session.AccountTable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.math.BigDecimal;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Mails a receipt for each payment of an account, if a policy defines the queue {@code receipts}. Processes with a mail
 * server run the jobs. Thread-safe; its calls block.
 */
@ApplicationScoped
public class Receipts {
    private static final Logger LOG = Logger.getLogger(Receipts.class);
    private static final String QUEUE = "receipts";

    private final Redtier redtier;
    private final Queue<Payment> jobs;
    private final AccountTable accounts;
    private final Mailer mailer;
    private final boolean hasMailServer;
    private Workers workers;

    Receipts(
            Redtier redtier,
            AccountTable accounts,
            Mailer mailer,
            @ConfigProperty(name = "SMTP_HOST") Optional<String> server) {
        this.redtier = redtier;
        this.jobs = redtier.queue(QUEUE, Payment.class);
        this.accounts = accounts;
        this.mailer = mailer;
        this.hasMailServer = server.isPresent();
    }

    /** Adds the job for a payment, once per order. The payment stands even if this fails. */
    void request(Payment payment) {
        try {
            if (isEnabled()) {
                jobs.add(NewJob.of(payment).withId(payment.orderId()));
            }
        } catch (RedisUnavailableException | UnknownPolicyException e) {
            LOG.warnf("order %s gets no receipt: %s", payment.orderId(), e.getMessage());
        }
    }

    private boolean isEnabled() {
        return redtier.document()
                .filter(document -> document.queues().containsKey(QUEUE))
                .isPresent();
    }

    void start(@Observes StartupEvent event) {
        if (hasMailServer) {
            redtier.onPolicyChange(document -> startWorkers());
            startWorkers();
        }
    }

    private synchronized void startWorkers() {
        if (workers == null && isEnabled()) {
            workers = jobs.work(this::send);
        }
    }

    synchronized void stop(@Observes ShutdownEvent event) {
        if (workers != null) {
            workers.close();
        }
    }

    /** A guest has no address, and gets no receipt. */
    private void send(Job<? extends Payment> job) {
        Payment payment = job.payload();
        accounts.email(payment.userId())
                .ifPresent(address -> mailer.send(Mail.withText(
                        address,
                        "Receipt for order " + payment.orderId(),
                        "We have received " + BigDecimal.valueOf(payment.amountCents(), 2) + ". Thank you.")));
    }
}
