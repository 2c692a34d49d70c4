package io.redtier.runtime;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method while it holds a lock of the policy document, one per key in all processes; waits for up to the
 * policy's {@code maxWait}, then throws a {@link LockNotAcquiredException}. Needs Redtier's integration with Spring Boot
 * or Quarkus. Without Redis or a policy nobody gets the lock, and the method is not run.
 *
 * <p>The method's own transaction begins after the lock is acquired, and ends before it is released. If the method runs in
 * its caller's transaction, the lock is held until that transaction has committed or rolled back, and the transaction can
 * enter the lock again. If the method returns a {@link java.util.concurrent.CompletionStage}, the lock is also held until
 * the stage is complete. For a fencing token, or to stop when the lock is lost, use {@link Lock}.
 *
 * <p>On a {@code @Scheduled} method of Spring or Quarkus, each tick runs in one instance, and the other instances skip it
 * without an error. Calls that do not come from the scheduler are never skipped.
 *
 * <pre>{@code
 * @Locked(value = "payment", key = "#order.id")
 * public void pay(Order order) { ... }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Locked {
    /** The lock's name in the document. */
    String value();

    /**
     * What is locked: a parameter or a property of one, such as {@code #id} or {@code #order.customer.id}; with Spring
     * any SpEL. The value can be a scalar, a record, a Kotlin data class, or a list or set of these. Equal sets are the same
     * key. Default: one lock for all calls.
     */
    String key() default "";
}
