package io.redtier.operator.rediscluster.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.RedisClusterConditions.UsersApplied;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.users.NodeUsers.Result;
import io.redtier.operator.rediscluster.users.SpecUsers.Problem;
import io.redtier.operator.status.TestConditions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What people read. */
class UserReportTest {

    private static final AclUser REPORTS = UserPlans.given("reports", "r", "+gte");
    private static final UserPlan PLAN = UserPlans.plan("secret", REPORTS);
    private static final List<PodRef> PODS = List.of(PodRef.absent("shop-0"), PodRef.absent("shop-1"));

    private static Result up(String pod, UserChange... done) {
        return new Result(pod, List.of(done), Map.of(), Optional.empty());
    }

    private static Result refuses(String pod, String words) {
        return new Result(pod, List.of(), Map.of("reports", words), Optional.empty());
    }

    private static String message(Result... results) {
        return UserReport.condition(PLAN, PODS, List.of(results), false).message();
    }

    @Test
    void allIsWellWhenEveryNodeHasEverybody() {
        assertThat(UserReport.condition(PLAN, PODS, List.of(up("shop-0"), up("shop-1")), false))
                .isEqualTo(TestConditions.isTrue(
                        "UsersApplied",
                        "Applied",
                        "every node has the operator's own users, those of spec.auth.users (reports) and those of 0 workloads with"
                                + " policies"));
    }

    @Test
    void nodesThatDoNotAnswerAreNamed() {
        Result silent = new Result("shop-1", List.of(), Map.of(), Optional.of("connect timed out"));

        assertThat(message(up("shop-0"), silent)).endsWith("as soon as they respond: shop-1");
        assertThat(message(up("shop-0"))).endsWith("as soon as they respond: shop-1");
    }

    @Test
    void aRuleThatRedisRefusesIsNamedByItsFieldWithARemedy() {
        assertThat(message(
                        refuses(
                                "shop-0",
                                "ERR Error in ACL SETUSER modifier '+gte': Unknown command or category name in ACL"),
                        up("shop-1")))
                .startsWith(
                        "spec.auth.users[reports].commands: \"+gte\" is rejected by shop-0: Unknown command or category"
                                + " name in ACL; use a command or category that this Redis supports")
                .endsWith("all other users are applied");
        assertThat(message(refuses("shop-0", "ERR Error in ACL SETUSER modifier '%Q~a': Syntax error")))
                .startsWith("spec.auth.users[reports].keys: \"%Q~a\" is rejected by shop-0: Syntax error; correct it");
    }

    @Test
    void whatIsWrongWithTheSpecComesFirst() {
        UserPlan plan = new UserPlan(
                PLAN.internal(),
                new SpecUsers(List.of(), Set.of("a"), List.of(new Problem(UsersApplied.SECRET_MISSING, "create it"))),
                List.of(),
                "",
                Map.of());

        assertThat(UserReport.condition(plan, PODS, List.of(), true))
                .isEqualTo(
                        TestConditions.isFalse(
                                "UsersApplied",
                                "SecretMissing",
                                "create it; until this is fixed, nodes keep the user's previous definition, and all other users are applied"));
    }
}
