package io.redtier.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Checks that AppliedInputs knows everything that the workflow of a RedisCluster reads. */
@AnalyzeClasses(locations = OperatorClasses.class)
class WorkflowInputsTest {

    /** The ways to read something other than the RedisCluster and its watched objects. */
    private static final Pattern OUTSIDE = Pattern.compile(String.join(
            "|",
            "java\\.time\\.(Clock\\..*|\\w+\\.now)",
            "java\\.lang\\.System\\.(currentTimeMillis|nanoTime)",
            ".*\\.Context\\.(getClient|getPrimaryCache|eventSourceRetriever)",
            ".*\\.KubernetesClient\\.(?!getNamespace$).*",
            ".*\\.ManagedWorkflowAndDependentResourceContext\\.get.*",
            ".*\\.NamespaceLimitsCache\\..*",
            ".*\\.ClusterMemory\\$Slot\\..*"));

    @ArchTest
    static void theWorkflowReadsOnlyKnownInputs(JavaClasses classes) {
        Set<String> readers = new TreeSet<>();
        for (JavaCodeUnit unit : reachableFromWorkflow(classes)) {
            for (JavaAccess<?> access : unit.getAccessesFromSelf()) {
                if (leadsOutside(access)) {
                    readers.add(unit.getOwner().getSimpleName() + "." + unit.getName());
                }
            }
        }

        assertThat(readers)
                .as("pass it in WorkflowInput, or use its track or dependOnUnwatched and list it here")
                .containsExactlyInAnyOrder(
                        // Compared by AppliedInputs.
                        "WorkflowInput.of",
                        // Tracked.
                        "ExporterStatefulSet.desired",
                        "ExternalGateway.desired",
                        "SentinelStatefulSet.desired",
                        // Recorded as unwatched.
                        "DefaultRequests.add",
                        "DefaultRequests.limits",
                        "NamespaceLimits.read",
                        "NamespaceLimits.readQuotas",
                        "PodAdmission.dryRun",
                        "PodAdmission.impatient",
                        "ReplacementCheck.of",
                        // Reads the version of the object that it updates.
                        "OwnedResource.update",
                        "OwnedUpdate.apply",
                        "RedisStatefulSet.update",
                        "SetReplacement.makeRoomFor",
                        // Runs only while the StatefulSet is missing, and does not change the desired one.
                        "RedisStatefulSet.create",
                        "UnboundClaims.deleteBeforeNewSet",
                        "UnboundClaims.deleteUnchanged",
                        // Reads the operator's own namespace.
                        "ClientNetworkPolicy.desired");
    }

    private static boolean leadsOutside(JavaAccess<?> access) {
        return OUTSIDE.matcher(access.getTargetOwner().getName() + "." + access.getName())
                .matches();
    }

    /** By reflection, because ArchUnit is configured not to import the SDK's class hierarchy. */
    private static boolean isPartOfWorkflow(Class<?> type) {
        return DependentResource.class.isAssignableFrom(type) || Condition.class.isAssignableFrom(type);
    }

    private static Set<JavaCodeUnit> reachableFromWorkflow(JavaClasses classes) {
        Deque<JavaCodeUnit> open = new ArrayDeque<>();
        for (JavaClass type : classes) {
            if (type.getPackageName().startsWith("io.redtier.operator.rediscluster")
                    && isPartOfWorkflow(type.reflect())) {
                open.addAll(type.getCodeUnits());
            }
        }
        Set<JavaCodeUnit> reached = new HashSet<>(open);
        while (!open.isEmpty()) {
            for (JavaAccess<?> access : open.remove().getAccessesFromSelf()) {
                if (!leadsOutside(access)
                        && classes.contain(access.getTargetOwner().getName())
                        && access.getTarget().resolveMember().orElse(null) instanceof JavaCodeUnit target
                        && reached.add(target)) {
                    open.add(target);
                }
            }
        }
        return reached;
    }
}
