package io.systole.simulator;

import io.systole.model.AgentName;
import io.systole.model.ExitCode;
import io.systole.model.OperationKey;
import io.systole.model.Task;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.Observation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Applies [Modification]s, such as a node failure or an operation result, to the CIB of a simulation.
final class ModificationApplier {
    private final SimulatedCib document;
    private final Supplier<Observation> before;
    private final Instant now;
    private final List<String> lines = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /// @param before the status before the modifications; needed only for results of operations
    ModificationApplier(SimulatedCib document, Supplier<Observation> before, Instant now) {
        this.document = document;
        this.before = before;
        this.now = now;
    }

    /// Returns a line for each change that was made.
    List<String> lines() {
        return lines;
    }

    /// Returns a line for each change that could not be made.
    List<String> warnings() {
        return warnings;
    }

    void apply(Modification modification) {
        lines.add(modification.describe());
        switch (modification) {
            case Modification.Quorum(var value) -> document.setQuorum(value);
            case Modification.Watchdog(var value) -> document.setOption("have-watchdog", value);
            case Modification.NodeUp(var node) -> {
                // A node that the configuration lacks is added to it.
                document.adoptNodes();
                document.setOnline(node, /* isOnline= */ true);
            }
            case Modification.NodeDown(var node) -> document.setOnline(node, /* isOnline= */ false);
            case Modification.NodeFail(var node) when document.isRemote(node) -> loseRemote(node);
            // A lost node is one that is still expected, but has left the membership.
            case Modification.NodeFail(var node) ->
                    document.setOnline(node, /* isOnline= */ true).set("in_ccm", "false");
            case Modification.Ticket(var ticket, var event) -> change(ticket, event);
            case Modification.OperationResult(var specification) -> inject(specification);
            case Modification.Standby(var node, var position) ->
                    document.setNodeAttribute(
                            node, "standby", position == Modification.Switch.ON ? "on" : "off");
            case Modification.NodeAttribute(var node, var name, var value) -> {
                document.setNodeAttribute(node, name, value);
                document.replaceTransientAttribute(node, name, value);
            }
            case Modification.Preference(var resource, var node) -> document.prefer(resource, node);
        }
    }

    /// Simulates the loss of a remote node. The monitor of its connection, with an interval of 60 s, fails on the host that
    /// runs it. Each online host also gets a fatal start failure, so that the connection can't be started again anywhere.
    private void loseRemote(String name) {
        Observation observed = before.get();
        AgentName agent = observed.agent(name).orElseThrow();
        var monitor = new OperationKey(name, Task.MONITOR, 60_000);
        var failure = AgentResult.atOnce(ExitCode.ERROR, "the remote node is unreachable", now);
        for (NodeStatus host : observed.status().nodes()) {
            if (host.kind() != NodeStatus.Kind.CLUSTER || !host.isOnline()) continue;
            var hostState = document.node(host.name().value(), /* id= */ Optional.empty());
            if (observed.runningOn(host.name()).contains(name))
                hostState.record(
                        List.of(name),
                        RecordedOperation.of(monitor, agent),
                        /* expected= */ ExitCode.OK,
                        failure);
            hostState.countFailure(
                    new OperationKey(name, Task.START, 0), /* fatal= */ true, now, _ -> {});
        }
        document.node(name, /* id= */ Optional.empty()).set("in_ccm", "false");
    }

    private void change(String ticket, Modification.TicketEvent event) {
        switch (event) {
            case GRANT -> document.setTicket(ticket, "granted", "true");
            case REVOKE -> document.setTicket(ticket, "granted", "false");
            case STANDBY -> document.setTicket(ticket, "standby", "true");
            case ACTIVATE -> document.setTicket(ticket, "standby", "false");
        }
    }

    private void inject(String text) {
        var specification = OperationSpec.parse(text);
        if (specification.isEmpty()) {
            warnings.add(
                    "Invalid operation spec: "
                            + text
                            + ".  Only found "
                            + OperationSpec.fields(text)
                            + " fields");
            return;
        }
        inject(specification.get());
    }

    private void inject(OperationSpec specification) {
        var operation = specification.operation();
        String resource = operation.resource();
        Optional<AgentName> agent = before.get().agent(resource);
        if (agent.isEmpty()) {
            warnings.add("Invalid resource name: " + resource);
            return;
        }
        var node = document.node(specification.node(), /* id= */ Optional.empty());
        // A probe that does not find the resource is no failure.
        boolean absent =
                specification.exitCode() == ExitCode.NOT_RUNNING && operation.intervalMillis() == 0;
        if (specification.exitCode() != ExitCode.OK && !absent) {
            boolean fatal =
                    operation.task().equals(Task.STOP)
                            || (operation.task().equals(Task.START)
                                    && before.get().startFailureIsFatal());
            node.countFailure(operation, fatal, now, lines::add);
        }
        var result = AgentResult.atOnce(specification.exitCode(), "Simulated action result", now);
        node.record(
                List.of(resource),
                RecordedOperation.of(operation, agent.get()),
                /* expected= */ ExitCode.OK,
                result);
    }
}
