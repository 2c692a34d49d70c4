package io.redtier.operator.rediscluster.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.rediscluster.users.NodeUsers.Result;
import io.redtier.operator.rediscluster.users.UserChange.DefaultPassword;
import io.redtier.operator.rediscluster.users.UserChange.Define;
import io.redtier.operator.rediscluster.users.UserChange.Delete;
import io.redtier.operator.rediscluster.users.UserChange.Why;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserEventsTest {

    private final UserEvents events = new UserEvents();
    private AclUser user = UserPlans.given("reports", "first", "+get");
    private Set<String> ready = Set.of("shop-0", "shop-1");

    @Test
    void reportsEachDefinitionOnce() {
        assertThat(check(defined("shop-0", Why.MISSING))).contains("created the ACL user reports");
        assertThat(check(result("shop-0"), defined("shop-1", Why.MISSING))).isEmpty();

        user = UserPlans.given("reports", "second", "+get");
        assertThat(check(defined("shop-0", Why.DIFFERENT))).contains("updated the ACL user reports");
        assertThat(check(result("shop-0"), defined("shop-1", Why.DIFFERENT))).isEmpty();
    }

    @Test
    void reportsAManualChangeButNoRestart() {
        assertThat(check(defined("shop-0", Why.UNKNOWN)))
                .as("the operator starts")
                .isEmpty();
        assertThat(check(defined("shop-0", Why.DIFFERENT))).contains("restored the ACL user reports on shop-0");

        ready = Set.of();
        assertThat(check(defined("shop-0", Why.DIFFERENT))).as("the pod starts").isEmpty();
    }

    @Test
    void reportsDeletionsAndTheAdministratorsPassword() {
        assertThat(check(result("shop-0", new Delete("a"), new Delete("b"), new DefaultPassword("default", Set.of()))))
                .contains("deleted the ACL users a, b; updated the ACL user default");
    }

    @Test
    void doesNotReportARejectedUserAsCreated() {
        Result rejected = new Result("shop-0", List.of(), Map.of("reports", "ERR"), Optional.empty());

        assertThat(check(rejected, defined("shop-sentinel-0", Why.MISSING))).isEmpty();
    }

    private Optional<String> check(Result... results) {
        return events.describe(UserPlans.plan("secret", user), List.of(results), ready);
    }

    private Result defined(String pod, Why why) {
        return result(pod, new Define(user, why));
    }

    private static Result result(String pod, UserChange... done) {
        return new Result(pod, List.of(done), Map.of(), Optional.empty());
    }
}
