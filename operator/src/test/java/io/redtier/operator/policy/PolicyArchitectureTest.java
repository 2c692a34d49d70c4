package io.redtier.operator.policy;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.OperatorClasses;
import io.redtier.operator.policy.publish.ClusterEndpoints;

@AnalyzeClasses(locations = OperatorClasses.class)
class PolicyArchitectureTest {

    @ArchTest
    static final ArchRule POLICIES_LEAVE_THE_NODES_OF_A_REDISCLUSTER_TO_OTHERS = noClasses()
            .that()
            .resideInAPackage("io.redtier.operator.policy..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.redtier.operator.rediscluster..");

    @ArchTest
    static final ArchRule THE_MODEL_DEPENDS_ON_NO_OTHER_FEATURE = noClasses()
            .that()
            .resideInAPackage("io.redtier.operator.policy.model")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..policy.publish", "..policy.watch", "..policy.redis", "..policy.status", "..policy.instances");

    @ArchTest
    static final ArchRule TWO_CLASSES_TALK_TO_REDIS = noClasses()
            .that()
            .resideInAPackage("io.redtier.operator.policy..")
            .and()
            .doNotHaveSimpleName("RedisDocuments")
            .and()
            .doNotHaveSimpleName("EndpointConnections")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("redis.clients.jedis");

    @ArchTest
    static final ArchRule ONLY_WORK_FOR_THE_OWNER_OF_A_REDIS_GETS_ALL_KEYS = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(UsageMonitor|ClusterEviction|Revocations)(\\$.*)?")
            .should()
            .callMethod(ClusterEndpoints.class, "findForOwner", ClusterId.class);
}
