package io.systole.scheduler.facts.service;

import io.systole.model.NodeName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Instant;
import java.util.Optional;

/// The wait for the service of a VM that has been started, but whose service check has not passed yet.
///
/// During the wait, the script `check-guest` keeps a transient attribute on the VM's host. The attribute's value is `until` in
/// epoch seconds.
///
/// @param until when the dependants start even without the service
public record ServiceWait(String resource, NodeName host, Instant until) {
    /// A meta-attribute of the start operation. With it, `check-guest` returns at once and repeats the check in the background.
    public static final String META = "service-wait";

    public static String attribute(String resource) {
        return "#systole-starting-" + resource;
    }

    /// @param host the node on which the VM runs
    public static Optional<ServiceWait> of(Primitive vm, Node host, Instant now) {
        return host.attribute(attribute(vm.id()))
                .filter(it -> it.matches("\\d{1,12}"))
                .map(it -> Instant.ofEpochSecond(Long.parseLong(it)))
                .filter(now::isBefore)
                .map(until -> new ServiceWait(vm.id(), host.name(), until));
    }

    /// Returns a phrase such as `the service of db, until 2026-01-05T08:02:00Z at the latest`
    public String describe() {
        return "the service of %s, until %s at the latest".formatted(resource, until);
    }
}
