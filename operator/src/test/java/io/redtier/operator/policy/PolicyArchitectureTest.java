package io.redtier.operator.policy;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.redtier.operator.OperatorClasses;

@AnalyzeClasses(locations = OperatorClasses.class)
class PolicyArchitectureTest {

    @ArchTest
    static final ArchRule THE_RULES_DECIDE_AND_TOUCH_NOTHING = classes()
            .that()
            .resideInAnyPackage("io.redtier.operator.policy.rules", "io.redtier.operator.policy.routes")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "io.redtier.operator.policy.rules",
                    "io.redtier.operator.policy.routes",
                    "io.redtier.runtime.document",
                    "io.redtier.crds..",
                    "io.fabric8.kubernetes.api.model..",
                    "io.fabric8.kubernetes.client", // CustomResource, the base of our kinds
                    "com.fasterxml.jackson..");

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
    static final ArchRule ONE_CLASS_TALKS_TO_REDIS = noClasses()
            .that()
            .resideInAPackage("io.redtier.operator.policy..")
            .and()
            .doNotHaveSimpleName("RedisDocuments")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("redis.clients.jedis");
}
