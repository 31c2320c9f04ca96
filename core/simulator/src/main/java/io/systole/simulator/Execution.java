package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.transition.Step;
import java.util.List;

/// What the simulated run of one transition has done.
///
/// @param after    the CIB with its results
/// @param done     the steps that have succeeded, without pseudo-steps
/// @param failed   the steps that have failed. That has ended the transition
/// @param unfenced the hosts whose fencing did not work. What waits for that has not begun
public record Execution(Cib after, List<Step> done, List<Step> failed, List<NodeName> unfenced) {
    /// Whether the resource's part of the plan has taken place. Instances of a clone are told apart by their node.
    public boolean hasChanged(String resource, List<NodeName> nodes) {
        if (failed.isEmpty() && unfenced.isEmpty()) return true;
        String name = InstanceName.base(resource);
        return done.stream()
                .filter(it -> !it.operation().equals(Task.MONITOR))
                .filter(it ->
                        it.resource()
                                .filter(own -> InstanceName.base(own.id()).equals(name))
                                .isPresent())
                .flatMap(it -> it.target().stream())
                .anyMatch(it -> nodes.contains(new NodeName(it.name())));
    }

    /// Returns the VMs whose migration has failed.
    public List<String> failedMigrations() {
        return failed.stream()
                .flatMap(it -> it.resource().stream())
                .map(Step.ResourceName::id)
                .toList();
    }
}
