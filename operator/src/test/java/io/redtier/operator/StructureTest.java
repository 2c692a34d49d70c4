package io.redtier.operator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.conditions.Reason;
import io.redtier.relay.api.RelayStatus;

/** Keeps constructors small, and conditions and Events in the catalog. */
@AnalyzeClasses(locations = OperatorClasses.class)
class StructureTest {

    private static final int MAX_PARAMETERS = 8;

    @ArchTest
    static void constructorsHaveAtMostEightParameters(JavaClasses classes) {
        assertThat(classes.stream()
                        .flatMap(type -> type.getConstructors().stream())
                        .filter(constructor -> constructor.getParameters().size() > MAX_PARAMETERS)
                        .map(JavaConstructor::getFullName))
                .isEmpty();
    }

    @ArchTest
    static final ArchRule ONLY_THE_INPUT_OF_THE_WORKFLOW_TRAVELS_IN_THE_CONTEXT = noClasses()
            .that()
            .doNotHaveSimpleName("WorkflowInput")
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "it reads or writes a value of the context", call -> call.getTargetOwner()
                            .getSimpleName()
                            .equals("ManagedWorkflowAndDependentResourceContext")));

    /** Stalled and Reconciling copy the reason of another condition. */
    @ArchTest
    static final ArchRule CONDITIONS_AND_EVENTS_COME_FROM_THE_CATALOG = noClasses()
            .that()
            .doNotHaveSimpleName("GitOpsConditions")
            .should()
            .callConstructorWhere(DescribedPredicate.describe(
                    "it creates a condition or an Event reason",
                    call -> call.getTargetOwner().getPackageName().equals(Reason.class.getPackageName())));

    @ArchTest
    static final ArchRule TEMPLATE_ROLLBACK_DOES_NOT_DEPEND_ON_ROLLOUT = noClasses()
            .that()
            .haveSimpleName("TemplateRollback")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.Rollout(\\$.*)?");

    @ArchTest
    static void theCatalogHasEveryReasonOfTheRelay(JavaClasses classes) {
        assertThat(RelayStatus.Reason.values())
                .allSatisfy(reason ->
                        assertThat(SourceFollowing.TYPE.reason(reason.name())).isPresent());
    }
}
