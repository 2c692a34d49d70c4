package io.redtier.operator.rediscluster.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Replicate;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is held back is done when a person allows exactly that. */
class ApprovalTest {

    private static TopologySpec allowing(String id) {
        return new TopologySpec("shop", 3, 3, Views.spec().settings(), false, id);
    }

    /** All pods new; two of them hold data of histories that have nothing in common. */
    private static Views rivals() {
        Views views = Views.fresh();
        views.lastPrimary = "shop-2";
        views.node(new NodeView("shop-0", "u0", Views.ip(0), NodeView.State.UP, false, "", primaryOf("one")));
        views.node(new NodeView("shop-1", "u1", Views.ip(1), NodeView.State.UP, false, "", primaryOf("other")));
        return views;
    }

    private static NodeView.Data primaryOf(String history) {
        return new NodeView.Data(NodeView.Role.PRIMARY, history, "", 100, 10, "", false, "7.0.15");
    }

    private static List<ApprovalRequest> offers(Views views) {
        Plan plan = Planner.plan(views.view(), Views.spec());
        assertThat(plan.problems()).hasSize(1);
        Problem problem = plan.problems().get(0);
        assertThat(problem.approvals()).as(problem.reason().name()).isNotEmpty();
        return problem.approvals();
    }

    @Test
    void theOneThatIsAllowedToLeadDoes() {
        List<ApprovalRequest> approvals = offers(rivals());
        assertThat(approvals)
                .extracting(ApprovalRequest::what)
                .containsExactly(
                        "make shop-0 (10 keys) the primary; any data that exists only on shop-1 will be lost",
                        "make shop-1 (10 keys) the primary; any data that exists only on shop-0 will be lost");

        Plan plan = Planner.plan(rivals().view(), allowing(approvals.get(1).id()));

        assertThat(plan.problems()).isEmpty();
        assertThat(plan.primary()).get().extracting(NodeView::pod).isEqualTo("shop-1");
        assertThat(plan.steps()).filteredOn(Monitor.class::isInstance).hasSize(3);
        assertThat(plan.steps()).noneMatch(Promote.class::isInstance);
    }

    @Test
    void aPrimaryIsChosenWithoutAPodThatDoesNotComeBack() {
        Views views = Views.fresh().node(Views.parked(1, "h1", 0, 3)).node(Views.silent(2, NodeView.State.STOPPED));
        TopologySpec persistent = new TopologySpec("shop", 3, 3, Views.spec().settings(), true, "");
        List<ApprovalRequest> approvals =
                Planner.plan(views.view(), persistent).problems().get(0).approvals();
        assertThat(approvals)
                .extracting(ApprovalRequest::what)
                .containsExactly("make shop-1 (3 keys) the primary; any data that exists only on shop-2 will be lost");

        TopologySpec allowed = new TopologySpec(
                "shop", 3, 3, Views.spec().settings(), true, approvals.get(0).id());

        assertThat(Planner.plan(views.view(), allowed).primary())
                .get()
                .extracting(NodeView::pod)
                .isEqualTo("shop-1");
        Views three = rivals().node(Views.silent(2, NodeView.State.STOPPED));
        assertThat(Planner.plan(three.view(), persistent).problems().get(0).approvals())
                .as("one answer is enough, though there are two questions")
                .extracting(ApprovalRequest::what)
                .containsExactly(
                        "make shop-0 (10 keys) the primary; any data that exists only on shop-1, shop-2 will be lost",
                        "make shop-1 (10 keys) the primary; any data that exists only on shop-0, shop-2 will be lost");
        Views loading = views.copy().node(Views.silent(2, NodeView.State.LOADING));
        assertThat(Planner.plan(loading.view(), allowed).primary())
                .as("it shows its data in a moment")
                .isEmpty();
    }

    @Test
    void whenAnythingHasChangedNothingIsAllowed() {
        String id = offers(rivals()).get(1).id();

        Views later = rivals();
        later.node(new NodeView("shop-0", "u0", Views.ip(0), NodeView.State.UP, false, "", primaryOf("third")));
        Views replaced = rivals();
        replaced.node(new NodeView("shop-1", "new", Views.ip(1), NodeView.State.UP, false, "", primaryOf("other")));
        for (Views views : List.of(later, replaced)) {
            Plan plan = Planner.plan(views.view(), allowing(id));
            assertThat(plan.steps()).isEmpty();
            assertThat(plan.problems()).extracting(one -> one.reason().name()).containsExactly("AmbiguousPrimary");
        }
        assertThat(Planner.plan(rivals().view(), allowing("something")).steps()).isEmpty();
    }

    @Test
    void oneThatWasUsedAndStaysChangesNothing() {
        String id = offers(rivals()).get(1).id();
        Plan healthy = Planner.plan(Views.healthy().view(), allowing(id));
        assertThat(healthy.steps()).isEmpty();
        assertThat(healthy.problems()).isEmpty();
    }

    @Test
    void dataIsErasedOnlyByLeave() {
        Views views = Views.healthy();
        views.node(Views.labelled(
                new NodeView(
                        "shop-0",
                        "u0",
                        Views.ip(0),
                        NodeView.State.UP,
                        false,
                        "",
                        new NodeView.Data(NodeView.Role.PRIMARY, "new", "", 0, 0, "", false, "7.0.15")),
                "primary"));
        views.node(Views.labelled(Views.parked(1, "old", 100, 10), "replica"));
        views.node(Views.labelled(
                new NodeView(
                        "shop-2",
                        "u2",
                        Views.ip(2),
                        NodeView.State.UP,
                        false,
                        "",
                        new NodeView.Data(NodeView.Role.REPLICA, "new", "", 0, 0, Views.ip(0), true, "7.0.15")),
                "replica"));
        ApprovalRequest approval = offers(views).get(0);

        List<Step> steps = Planner.plan(views.view(), allowing(approval.id())).steps();

        assertThat(steps).hasSize(1).first().isInstanceOf(Replicate.class);
        assertThat(steps.get(0).describe()).isEqualTo("Replicate shop-1 from shop-0");
    }

    @Test
    void sentinelsThatDisagreeAreToldWhomToWatch() {
        Views views = rivals();
        views.sentinels.clear();
        IntStream.range(0, 3)
                .forEach(i -> views.sentinels.add(Views.sentinel(i, Views.watch(i, Views.ip(i == 0 ? 1 : 0), 5))));
        ApprovalRequest approval = offers(views).get(0);
        assertThat(approval.what())
                .contains("make all sentinels monitor shop-0", "any data that exists only on shop-1 will be lost");

        Plan plan = Planner.plan(views.view(), allowing(approval.id()));

        assertThat(plan.problems()).isEmpty();
        assertThat(plan.steps())
                .filteredOn(Monitor.class::isInstance)
                .extracting(Step::describe)
                .containsExactly(
                        "Let shop-sentinel-0 watch shop-0",
                        "Let shop-sentinel-1 watch shop-0",
                        "Let shop-sentinel-2 watch shop-0");
    }
}
