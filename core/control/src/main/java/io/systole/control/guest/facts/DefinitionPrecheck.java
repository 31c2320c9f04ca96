package io.systole.control.guest.facts;

import io.systole.control.cluster.report.MigrationProblem.Kind;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionChecksum;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.ParseResult;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.scheduler.facts.hostfact.StartBans;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Checks whether a host has the files and bridges that a VM's definition needs. It parses the text once, and can be run
/// repeatedly.
public final class DefinitionPrecheck {
    private final Definition.Kind definitionKind;
    private final ParseResult parsed;
    private final String checksum;
    private final String domain;

    public DefinitionPrecheck(Definition.Kind kind, String text) {
        // Another encoding of a comment or a title does not keep a guest from running.
        this.parsed = Definition.parse(kind, text.replace('\uFFFD', '?'));
        this.definitionKind = kind;
        this.checksum = DefinitionChecksum.of(text);
        this.domain = Definition.domainName(text);
    }

    /// Returns the parsed definition, or nothing if it is invalid.
    public Optional<Definition> definition() {
        return parsed instanceof Definition it ? Optional.of(it) : Optional.empty();
    }

    /// Returns the domain name as the agent reads it; empty if there is none.
    public String domain() {
        return domain;
    }

    /// Returns the result for a host that lacks the definition file.
    public static PrecheckResult missing(Guest vm) {
        return new PrecheckResult.Lacks(
                vm.resource(), Kind.DEFINITION_MISSING, vm.definition().orElse(""));
    }

    public List<PrecheckResult> run(Guest vm, HostFiles host) {
        String id = vm.resource();
        var results =
                new ArrayList<PrecheckResult>(
                        List.of(new PrecheckResult.Defined(id, checksum, domain)));
        if (parsed instanceof ParseResult.Invalid invalid)
            results.add(
                    PrecheckResult.Unchecked.of(
                            id,
                            MissedPrecheck.Reason.FILES,
                            invalid.in(vm.definition().orElse("")).replaceFirst("\\.$", "")));
        // With --copy-storage-all libvirt creates the disks on the target.
        boolean copiesDisks = StartBans.copiesDisks(vm.parameters());
        for (HostUse use : definition().map(Definition::uses).orElse(List.of())) {
            if (use.isRequiredFile()
                    && use.source().startsWith("/")
                    && !copiesDisks
                    && !host.exists(use.source()))
                results.add(new PrecheckResult.Lacks(id, Kind.FILE_MISSING, use.source()));
            if (use.role() == HostUse.Role.BRIDGE)
                bridge(id, bridgeName(use.source(), host), host).ifPresent(results::add);
        }
        definition().flatMap(it -> missingParameter(vm, it)).ifPresent(results::add);
        return results;
    }

    /// Returns a finding if the definition calls for a parameter of the agent that the resource lacks. A missing
    /// `hypervisor` matters only if the agent's default is another kind of hypervisor than the definition's.
    private static Optional<PrecheckResult> missingParameter(Guest vm, Definition definition) {
        Predicate<String> isMissing =
                name ->
                        definition.parameters().containsKey(name)
                                && vm.parameters().getOrDefault(name, "").isEmpty();
        if (isMissing.test("shutdown_acpi"))
            return Optional.of(
                    new PrecheckResult.Found(vm.resource(), VmFinding.Kind.NO_ACPI_SHUTDOWN, ""));
        return isMissing.test("hypervisor") && definition.guestKind() != vm.kind()
                ? Optional.of(
                        new PrecheckResult.Found(
                                vm.resource(),
                                VmFinding.Kind.NO_HYPERVISOR,
                                definition.hypervisor()))
                : Optional.empty();
    }

    /// Returns the bridge to check. Under Xen a name such as `br0.100` may mean VLAN 100 on the Open vSwitch `br0`. The
    /// host chooses the script that connects a guest, so the name has that meaning if the host has such a switch: a bridge
    /// that is ready, but is no Linux bridge.
    private String bridgeName(String name, HostFiles host) {
        String switchName = definitionKind.switchOf(name);
        // A name with a colon is never that of a bridge, so it need not be looked up.
        boolean isSwitch =
                !switchName.equals(name)
                        && (name.contains(":") || host.bridge(name) == HostFiles.Bridge.MISSING)
                        && host.bridge(switchName) == HostFiles.Bridge.READY
                        && !host.exists("/sys/class/net/%s/bridge".formatted(switchName));
        return isSwitch ? switchName : name;
    }

    private static Optional<PrecheckResult> bridge(String vm, String name, HostFiles host) {
        return switch (host.bridge(name)) {
            case READY -> Optional.empty();
            case MISSING -> Optional.of(new PrecheckResult.Lacks(vm, Kind.BRIDGE_MISSING, name));
            case DOWN -> Optional.of(new PrecheckResult.Lacks(vm, Kind.BRIDGE_DOWN, name));
            case UNKNOWN ->
                    Optional.of(
                            PrecheckResult.Unchecked.of(
                                    vm,
                                    MissedPrecheck.Reason.FILES,
                                    "the state of the bridge '%s' can't be read".formatted(name)));
        };
    }
}
