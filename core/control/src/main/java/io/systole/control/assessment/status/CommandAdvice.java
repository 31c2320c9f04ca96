package io.systole.control.assessment.status;

import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.RequestedStops;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.Cause;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Words the advice to use an everyday command, after the [Advisor] has simulated it. A command that it rejects is named only
/// with `--plan`, or not at all.
public final class CommandAdvice {
    /// The budget for moves, as their number times the number of resources. `status` asks for them after each change.
    private static final int MOST_WORK = 400;

    private final Supplier<Snapshot> source;
    private @Nullable Snapshot cluster;
    private @Nullable Advisor advisor;
    private int moves;

    /// @param cluster called once, on first use
    public CommandAdvice(Supplier<Snapshot> cluster) {
        this.source = cluster;
    }

    private Snapshot cluster() {
        if (cluster == null) cluster = source.get();
        return cluster;
    }

    private Advisor advisor() {
        if (advisor == null) advisor = cluster().advisor();
        return advisor;
    }

    /// Returns how to make a move that restarts something.
    ///
    /// @param restarted the resource whose restart the reader has been told
    public String toMove(String resource, NodeName target, boolean isLive, String restarted) {
        moves++;
        Optional<Fix> fix =
                moves * cluster().resources().size() > MOST_WORK
                        ? Optional.empty()
                        : advisor().confirm(it -> it.move(resource, target, isLive));
        List<String> known =
                Stream.of(resource, restarted)
                        .flatMap(it -> NameLookup.parts(cluster().document(), it).stream())
                        .toList();
        return fix.map(it -> "To accept that: " + command(it, known))
                .orElse(
                        "To see what it would take: systole %s %s %s --plan"
                                .formatted(isLive ? "migrate" : "relocate", resource, target));
    }

    /// Returns how to start a resource that does not run.
    public String toStart(String resource) {
        Optional<String> stopped =
                TargetRole.isStopped(cluster().document(), resource)
                        ? Optional.of(resource)
                        : new RequestedStops(cluster().cib()).awaitedBy(resource);
        if (stopped.isEmpty())
            return advisor().why(resource).stream()
                    .filter(it -> !it.answer().outcome().healthy())
                    .findFirst()
                    .map(it ->
                            "Cause: %s. %s"
                                    .formatted(
                                            Cause.inBrief(it.answer().causes()),
                                            it.fix()
                                                    .map(fix -> "To run it: " + fix.brief())
                                                    .orElse(
                                                            "`systole why %s` explains why."
                                                                    .formatted(resource))))
                    .orElse("The cluster is about to start it.");
        return advisor()
                .confirm(
                        new Goal.Runs(resource, /* copies= */ 1),
                        it -> it.meta(stopped.get(), "target-role", "Started"))
                .map(it ->
                        "To start %s: %s"
                                .formatted(
                                        stopped.get().equals(resource) ? "it" : "both",
                                        command(it, List.of())))
                .orElse(
                        "To see what a start would do: systole start %s --plan"
                                .formatted(stopped.get()));
    }

    /// Returns how to test the fencing of a host that is in service, or why that is not possible now.
    public String toTestFencing(NodeName host) {
        if (!ClusterView.unsettled(cluster()).shutdown(host).isHarmless())
            return "It can't be tested now, because the quorum may not hold without %s."
                    .formatted(host);
        var resources = cluster().cib().resources();
        List<Goal> goals =
                cluster().observe().runningOn(host).stream()
                        .filter(it ->
                                !resources.isCloned(InstanceName.base(it))
                                        && !resources.isFenceDevice(it))
                        .<Goal>map(it -> new Goal.Leaves(it, host))
                        .toList();
        return advisor()
                .confirm(new Goal.All(goals), it -> it.drain(host))
                .map(fix ->
                        "To test it, drain %s%s and run `systole fence test %1$s`."
                                .formatted(host, caution(fix, List.of())))
                .orElse(
                        "A test needs an empty host, and the drain of %s would leave something behind, down or misplaced."
                                .formatted(host));
    }

    private static String command(Fix fix, List<String> known) {
        return fix.command() + caution(fix, known);
    }

    private static String caution(Fix fix, List<String> known) {
        return fix.consequences()
                .without(it -> known.contains(it.name()))
                .sideEffects()
                .map(" (%s)"::formatted)
                .orElse("");
    }
}
