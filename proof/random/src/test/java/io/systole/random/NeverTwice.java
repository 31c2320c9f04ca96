package io.systole.random;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.ResourceStatus;
import io.systole.simulator.SimulationReport;
import io.systole.transition.Step;
import io.systole.transition.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds a resource that might run twice: it is active on one node and started on another, although it was neither stopped
/// nor migrated away, and its node was not fenced.
///
/// Checks the order that the graph guarantees, not one particular execution.
///
/// A resource listed on a node as stopped may still run there: a monitor was started and has not reported yet. (Pacemaker treats
/// it the same way.) Then a probe before the start is enough, because a new plan is made if it finds the resource running.
///
/// Not checked is what the operator has accepted: lost nodes if fencing is disabled or not required, and failed stops that are to
/// be ignored. Guest and remote nodes are not checked either, since their connection reports their loss.
final class NeverTwice {
    private final SimulationReport report;
    private final StepDependencies waits;
    private final List<Step> steps;

    NeverTwice(SimulationReport report) {
        this.report = report;
        var graph = report.schedule().orElseThrow().graph();
        this.waits = new StepDependencies(graph);
        this.steps = graph.steps();
    }

    Optional<String> firstBreach() {
        for (var resource : singles()) {
            var breach = resource.node().flatMap(home -> breach(resource, home.value()));
            if (breach.isPresent()) return breach;
        }
        return Optional.empty();
    }

    /// Resources that may run only once; clones have several instances on purpose.
    private List<ResourceStatus.Single> singles() {
        var found = new ArrayList<ResourceStatus.Single>();
        for (ResourceStatus status : report.before().status().resources()) {
            switch (status) {
                case ResourceStatus.Single single -> found.add(single);
                case ResourceStatus.Group group -> found.addAll(group.members());
                case ResourceStatus.Clone _, ResourceStatus.Bundle _ -> {}
            }
        }
        return found;
    }

    private Optional<String> breach(ResourceStatus.Single resource, String home) {
        boolean certain =
                resource.pending().isEmpty()
                        && !resource.removed()
                        && countOf(resource.name()) == 1;
        if (!certain) return Optional.empty();
        if (!isChecked(resource, home) || isSet("on-fail", "ignore")) return Optional.empty();
        boolean isUnknown = resource.role() == Role.STOPPED;
        if (isUnknown && isReportedAbsent(resource.name(), home)) return Optional.empty();
        return breach(resource.name(), home, isUnknown);
    }

    /// Whether all entries say that it does not run there. (Then it is listed there only because of a failed migration.)
    private boolean isReportedAbsent(String resource, String home) {
        var entries =
                report.input()
                        .root()
                        .selfAndDescendants()
                        .filter(element ->
                                element.is("node_state")
                                        && element.attribute("uname", "").equals(home))
                        .flatMap(Element::selfAndDescendants)
                        .filter(element ->
                                element.is("lrm_resource") && element.id().equals(resource))
                        .flatMap(element -> element.children("lrm_rsc_op"))
                        .toList();
        return !entries.isEmpty() && entries.stream().allMatch(NeverTwice::reportsAbsence);
    }

    /// Found not running or not installed, or stopped.
    private static boolean reportsAbsence(Element entry) {
        String result = entry.attribute("op-status", "") + ":" + entry.attribute("rc-code", "");
        return switch (entry.attribute("operation", "")) {
            case "monitor" -> result.equals("0:7") || result.equals("4:5");
            case "stop" -> result.equals("0:0");
            default -> false;
        };
    }

    /// @param isUnknown whether no result says that it runs there
    private Optional<String> breach(String resource, String home, boolean isUnknown) {
        for (Step step : steps) {
            boolean begins =
                    step.kind() == Kind.RESOURCE
                            && isAbout(step, resource)
                            && step.operation().equals(Task.START);
            if (!begins || isOn(step, home)) continue;
            boolean safe =
                    waits.before(step).stream()
                            .anyMatch(earlier ->
                                    endsPresence(earlier, resource, home)
                                            || (isUnknown && isProbe(earlier, resource, home)));
            if (safe) continue;
            return Optional.of(
                    "%s is active on %s, and step %d starts it without a stop there"
                            .formatted(resource, home, step.id()));
        }
        return Optional.empty();
    }

    private static boolean endsPresence(Step step, String resource, String home) {
        if (step.isFencing()) return isOn(step, home);
        boolean left =
                step.operation().equals(Task.STOP) || step.operation().equals(Task.MIGRATE_TO);
        return left && isAbout(step, resource) && isOn(step, home);
    }

    private static boolean isProbe(Step step, String resource, String home) {
        return step.operation().equals(Task.MONITOR) && isAbout(step, resource) && isOn(step, home);
    }

    private static boolean isAbout(Step step, String resource) {
        return step.resource().filter(name -> name.id().equals(resource)).isPresent();
    }

    private static boolean isOn(Step step, String node) {
        return step.target().filter(target -> target.name().equals(node)).isPresent();
    }

    /// Resources of a lost node are checked only if the node must be fenced before they may run elsewhere.
    private boolean isChecked(ResourceStatus.Single resource, String node) {
        for (NodeStatus status : report.before().status().nodes()) {
            if (!status.name().equals(new NodeName(node))) continue;
            return status.kind() == NodeStatus.Kind.CLUSTER
                    && isHarmfulTwice(resource)
                    && (isHealthy(status) || isFencing());
        }
        return false;
    }

    /// Fence devices and connections do no harm if they run twice.
    private static boolean isHarmfulTwice(ResourceStatus.Single resource) {
        return !resource.agent().isFenceDevice() && !resource.agent().isRemoteConnection();
    }

    private static boolean isHealthy(NodeStatus status) {
        return status.isOnline() && status.state() != NodeStatus.State.UNCLEAN_ONLINE;
    }

    private boolean isFencing() {
        return !isSet("stonith-enabled", "false")
                && !isSet("fencing-enabled", "false")
                && !isSet("requires", "nothing")
                && !isSet("requires", "quorum");
    }

    /// A damaged document may have several with the same id.
    private long countOf(String id) {
        return report.input()
                .root()
                .selfAndDescendants()
                .filter(element -> element.is("primitive") && element.id().equals(id))
                .count();
    }

    /// Such settings may come from anywhere (defaults, templates), so one occurrence is enough.
    private boolean isSet(String name, String value) {
        return report.input()
                .root()
                .selfAndDescendants()
                .anyMatch(element ->
                        element.attribute(name, "").equals(value)
                                || (element.attribute("name", "").equals(name)
                                        && element.attribute("value", "").equals(value)));
    }
}
