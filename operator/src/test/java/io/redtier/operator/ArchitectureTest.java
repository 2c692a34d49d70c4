package io.redtier.operator;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The boundaries inside the operator; those of the policies have a test of their own. */
@AnalyzeClasses(locations = OperatorClasses.class)
class ArchitectureTest {

    private static final String[] PLANNERS = {
        "io.redtier.operator.rediscluster.plan",
        "io.redtier.operator.rediscluster.sentinel",
        "io.redtier.operator.rediscluster.sharding"
    };

    @ArchTest
    static final ArchRule NO_CYCLES_BETWEEN_PACKAGES =
            slices().matching("io.redtier.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule THE_PLANNER_IS_PURE = noClasses()
            .that()
            .resideInAnyPackage(PLANNERS)
            .should()
            .dependOnClassesThat(resideOutsideOfPackages(
                            "java.lang..",
                            "java.util..",
                            "java.nio.charset..",
                            "io.redtier.crds.conditions",
                            "io.redtier.operator.rediscluster.plan",
                            "io.redtier.operator.rediscluster.sentinel",
                            "io.redtier.operator.rediscluster.sharding")
                    .and(not(belongToAnyOf(Labels.class)))
                    .and(not(describe("an array", JavaClass::isArray)))
                    .and(not(describe("primitive", JavaClass::isPrimitive))));

    @ArchTest
    static final ArchRule ONLY_THE_REDIS_AND_USERS_PACKAGES_SEND_COMMANDS = noClasses()
            .that()
            .resideInAnyPackage("io.redtier.operator.rediscluster..", "io.redtier.operator.migration.*")
            .and()
            .resideOutsideOfPackages(
                    "io.redtier.operator.rediscluster.redis..", "io.redtier.operator.rediscluster.users")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("redis\\.clients\\.jedis\\.[A-Z]\\w*"); // its exceptions are for everybody

    /** SubjectUsage encodes a script call exactly as the library does, and opens no connection. */
    @ArchTest
    static final ArchRule THE_RUNTIME_GIVES_ITS_DOCUMENT_MODEL_AND_PROTOCOLS_ONLY = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    "io\\.redtier\\.runtime\\.(?!document\\.|contract\\.|mask\\.|protocol\\.|tls\\.|recording\\.format\\.|limit\\.SubjectUsage).*");

    @ArchTest
    static final ArchRule REDISCLUSTERS_KNOW_NO_POLICIES = noClasses()
            .that()
            .resideInAnyPackage("io.redtier.operator.rediscluster..", "io.redtier.operator.migration..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.redtier.operator.policy..");

    @ArchTest
    static final ArchRule FEATURES_DO_NOT_DEPEND_ON_THEIR_RECONCILER = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.redtier.operator.rediscluster.*..",
                    "io.redtier.operator.migration..",
                    "io.redtier.operator.policy.*..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.redtier.operator.rediscluster", "io.redtier.operator.policy");

    @ArchTest
    static final ArchRule ONLY_THE_RECONCILER_USES_THE_STATUS_PACKAGE = noClasses()
            .that()
            .resideOutsideOfPackages("io.redtier.operator.rediscluster", "io.redtier.operator.rediscluster.status")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.redtier.operator.rediscluster.status");

    /** SidecarEvictions belongs to injection, but needs the informers of the policies. */
    @ArchTest
    static final ArchRule ONLY_INJECTION_USES_ITS_SETTINGS = noClasses()
            .that()
            .resideOutsideOfPackage("io.redtier.operator.webhook")
            .and()
            .haveNameNotMatching(".*\\.SidecarEvictions.*")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("InjectionSettings");

    @ArchTest
    static void packagesAreSmallAndDescribed(JavaClasses classes) {
        Map<String, List<String>> byPackage = classes.stream()
                .filter(type -> type.isTopLevelClass() && !type.getSimpleName().contains("_"))
                .filter(type -> type.getPackageName().matches("io\\.redtier\\.operator\\..*"))
                .collect(groupingBy(JavaClass::getPackageName, mapping(JavaClass::getSimpleName, toList())));
        assertThat(byPackage).isNotEmpty().allSatisfy((name, types) -> {
            assertThat(types).as(name).hasSizeLessThanOrEqualTo(30);
            assertThat(Path.of("src/main/java", name.replace('.', '/'), "package-info.java"))
                    .exists();
        });
    }

    @ArchTest
    static final ArchRule STATUS_KNOWS_NO_KIND = noClasses()
            .that()
            .resideInAPackage("io.redtier.operator.status")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.redtier.operator.rediscluster..",
                    "io.redtier.operator.policy..",
                    "io.redtier.crds.rediscluster",
                    "io.redtier.crds.policy",
                    "io.redtier.crds.backup",
                    "io.redtier.crds.externalredis");
}
