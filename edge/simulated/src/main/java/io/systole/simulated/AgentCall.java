package io.systole.simulated;

import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.AgentName;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.transition.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// The arguments of one call of a simulated resource agent, taken from a step of the transition.
///
/// @param resource the id in the histories: instances of an anonymous clone share one
/// @param guest    the guest that a VM's parameters name; empty for other resources
/// @param valid    whether the agent accepts the parameters
/// @param recurs   whether the operation has an interval
/// @param level    the check level of a monitor
/// @param options  the `migrate_options` of a VM
/// @param partner  the target of `migrate_to`, the source of `migrate_from`
/// @param hasScript whether the agent runs the packaged script for service checks. The Xen agent doesn't run it in `migrate_from`
/// @param kind     empty unless the agent is `VirtualDomain` or `Xen`
/// @param waitsInBackground whether that script may end a start before the service answers
public record AgentCall(
        String resource,
        String guest,
        boolean valid,
        TaskName action,
        boolean recurs,
        int level,
        Optional<NodeName> partner,
        String options,
        Duration timeout,
        boolean hasScript,
        Optional<GuestKind> kind,
        boolean waitsInBackground) {
    private static final int DEFAULT_TIMEOUT_MILLIS = 20_000;

    static AgentCall of(Step step) {
        String partner =
                step.operation().equals(Task.MIGRATE_FROM) ? "migrate_source" : "migrate_target";
        var resource = step.resource().orElseThrow();
        var agent = new AgentName(resource.standard(), resource.provider(), resource.type());
        Optional<GuestKind> kind = GuestKind.of(agent, step.attributes());
        boolean skipsScript =
                lacks(kind, GuestCapability.CHECKED_ARRIVAL)
                        && step.operation().equals(Task.MIGRATE_FROM);
        // A step has its meta-attributes with underscores in place of dashes.
        boolean waitsInBackground = step.meta(ServiceWait.META.replace('-', '_')).isPresent();
        return new AgentCall(
                resource.id(),
                agent.guest(step.attributes()).orElse(""),
                isValid(step),
                step.operation(),
                step.intervalMillis() > 0,
                LenientParser.atLeast(step.attributes().getOrDefault("OCF_CHECK_LEVEL", "0"), 0),
                step.meta(partner).map(NodeName::new),
                step.attributes().getOrDefault("migrate_options", ""),
                Duration.ofMillis(
                        step.meta("timeout")
                                .map(text -> LenientParser.atLeast(text, 1))
                                .orElse(DEFAULT_TIMEOUT_MILLIS)),
                CheckSettings.scripts(step.attributes()).contains(CheckSettings.SCRIPT)
                        && !skipsScript,
                kind,
                waitsInBackground);
    }

    /// Whether the migration's speed and downtime are plain numbers: `VirtualDomain` accepts no units in them.
    private static boolean isValid(Step step) {
        return Stream.of("migration_speed", "migration_downtime")
                .allMatch(name -> step.attributes().getOrDefault(name, "0").matches("[0-9]+"));
    }

    private static boolean lacks(Optional<GuestKind> kind, GuestCapability capability) {
        return kind.filter(it -> !it.has(capability)).isPresent();
    }

    /// Whether the guest's hypervisor is known, and does not have the capability.
    public boolean lacks(GuestCapability capability) {
        return lacks(kind, capability);
    }

    public boolean is(Task task) {
        return action.equals(task);
    }
}
