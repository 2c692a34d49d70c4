package io.redtier.sample.payment;

import io.redtier.sample.problem.InputChecks;
import io.redtier.sample.problem.Problem;
import io.redtier.sample.problem.ProblemException;
import io.redtier.sample.session.Caller;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;

/** Payments: an order is paid once, however often and however concurrently it is asked for. */
@Path("/api/v1/payments")
@Produces(MediaType.APPLICATION_JSON)
public class PaymentResource {
    private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
    private static final Pattern KEY = Pattern.compile("[!-~]{1,128}");

    private final Payments payments;
    private final Receipts receipts;
    private final Caller caller;

    PaymentResource(Payments payments, Receipts receipts, Caller caller) {
        this.payments = payments;
        this.receipts = receipts;
        this.caller = caller;
    }

    /**
     * Pays an order: 201, or 409 when it is paid or being paid, or 503 when the lock cannot be had. Who gets no answer sends
     * the same again: with the same {@code Idempotency-Key} the answer is that of the first time.
     */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response pay(@HeaderParam(IDEMPOTENCY_KEY) String idempotencyKey, PaymentRequest request) {
        InputChecks checks = new InputChecks();
        if (request == null) {
            checks.check(false, "body", null, "write {\"orderId\": ..., \"userId\": ..., \"amountCents\": ...}")
                    .orThrow();
        }
        request.checkInto(checks);
        checks.check(
                idempotencyKey == null || KEY.matcher(idempotencyKey).matches(),
                IDEMPOTENCY_KEY,
                idempotencyKey,
                "write 1 to 128 printable ASCII characters, such as a random UUID, or leave it out");
        checks.orThrow();
        caller.mustBe("userId", request.userId());
        Payment payment = payments.pay(request, idempotencyKey);
        receipts.request(payment);
        return Response.created(URI.create("/api/v1/payments/" + payment.orderId()))
                .entity(payment)
                .build();
    }

    /** The payment of an order; how a client whose request was cut off learns what became of it. */
    @GET
    @Path("{orderId}")
    public Payment get(@PathParam("orderId") String orderId) {
        Payment payment = Optional.of(orderId)
                .filter(PaymentRequest::isName)
                .flatMap(payments::find)
                .orElseThrow(() -> new ProblemException(Problem.of(
                        "payment-not-found",
                        "Payment not found",
                        404,
                        "order '" + orderId + "' is not paid; POST /api/v1/payments pays it")));
        caller.mustBe("orderId", payment.userId());
        return payment;
    }
}
