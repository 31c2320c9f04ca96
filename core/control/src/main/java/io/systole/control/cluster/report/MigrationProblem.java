package io.systole.control.cluster.report;

import io.systole.cib.status.HostFact;
import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import java.util.Optional;

/// A problem that a precheck has found for migrating a VM to a host, such as a missing disk or bridge.
///
/// @param subject the file, bridge, name or error
public record MigrationProblem(String resource, NodeName host, Kind kind, String subject) {
    public MigrationProblem {
        subject = ForeignText.plain(subject);
    }

    public enum Kind {
        DEFINITION_MISSING,
        /// The definition on the host names another domain.
        OTHER_NAME,
        FILE_MISSING,
        BRIDGE_MISSING,
        DEFINITION_DIFFERS,
        BRIDGE_DOWN,
        /// The connection for migrations to the host fails.
        UNREACHABLE,
        DEFINITION_OUTDATED,
        /// The host can't give the guest its saved TPM state or UEFI variables.
        STATE_UNAVAILABLE,
        CPU_VENDOR,
        CPU_FEATURES,
        MACHINE_TYPE,
        NOT_COMPARED,
        UPLINK_LOST,
        NETWORK_SILENT,
        SERVICE_UNREACHED,
        SERVICE_BROKEN,
        MIGRATIONS_STOPPED,
        ONCE_CUT_OFF,
        /// The VM does not fit into the measured memory. The scheduler finds this, not a host.
        MEMORY
    }

    public static MigrationProblem of(String resource, MemoryShortfall shortfall) {
        return new MigrationProblem(
                resource, shortfall.host(), Kind.MEMORY, shortfall.describe("there"));
    }

    public static MigrationProblem of(NodeName host, HostFact.Unfit fact) {
        return new MigrationProblem(
                fact.resource(), host, Kind.valueOf(fact.defect().name()), fact.subject());
    }

    /// Returns whether the migration is certain to fail or to do harm.
    public boolean blocks() {
        return kind == Kind.MEMORY || asFact().isPresent();
    }

    /// Returns the host fact for the scheduler, if the problem blocks the migration.
    public Optional<HostFact.Unfit> asFact() {
        return switch (kind) {
            case DEFINITION_MISSING,
                    DEFINITION_OUTDATED,
                    OTHER_NAME,
                    FILE_MISSING,
                    BRIDGE_MISSING,
                    STATE_UNAVAILABLE,
                    CPU_VENDOR,
                    CPU_FEATURES,
                    MACHINE_TYPE,
                    NOT_COMPARED,
                    UPLINK_LOST,
                    NETWORK_SILENT,
                    SERVICE_UNREACHED,
                    SERVICE_BROKEN,
                    MIGRATIONS_STOPPED,
                    ONCE_CUT_OFF ->
                    Optional.of(
                            new HostFact.Unfit(
                                    resource, HostFact.Defect.valueOf(kind.name()), subject));
            case DEFINITION_DIFFERS, BRIDGE_DOWN, UNREACHABLE, MEMORY -> Optional.empty();
        };
    }

    public String sentence() {
        return (blocks() ? "%s can't migrate to %s: %s." : "%s may not work on %s: %s.")
                .formatted(
                        resource,
                        host,
                        switch (kind) {
                            case DEFINITION_MISSING,
                                    DEFINITION_OUTDATED,
                                    OTHER_NAME,
                                    FILE_MISSING,
                                    BRIDGE_MISSING,
                                    STATE_UNAVAILABLE,
                                    CPU_VENDOR,
                                    CPU_FEATURES,
                                    MACHINE_TYPE,
                                    NOT_COMPARED,
                                    UPLINK_LOST,
                                    NETWORK_SILENT,
                                    SERVICE_UNREACHED,
                                    SERVICE_BROKEN,
                                    MIGRATIONS_STOPPED,
                                    ONCE_CUT_OFF ->
                                    asFact().orElseThrow().describe("there");
                            case MEMORY -> subject;
                            case DEFINITION_DIFFERS ->
                                    "its definition there differs from that on %s"
                                            .formatted(subject);
                            case BRIDGE_DOWN ->
                                    "its bridge %s is down there, or has no uplink"
                                            .formatted(subject);
                            case UNREACHABLE ->
                                    "the connection for migrations fails (%s)".formatted(subject);
                        });
    }

    /// Returns what would happen, and what to do.
    public String advice() {
        return switch (kind) {
            case DEFINITION_MISSING, OTHER_NAME ->
                    "The cluster would lose sight of the guest there. Copy the definition to %s. `systole edit %s --sync` does that."
                            .formatted(host, resource);
            case DEFINITION_OUTDATED ->
                    "Its systoled fetches the current one within seconds. `systole edit %s --sync` does that too."
                            .formatted(resource);
            case FILE_MISSING ->
                    "Make the file available on %s, or remove it from the VM.".formatted(host);
            case MEMORY ->
                    "Stop or move other VMs first, or raise the cluster option memory-overcommit if the guests use less than they may.";
            case CPU_VENDOR, CPU_FEATURES ->
                    "The guest might crash there. `systole doctor` shows how to make it fit all hosts.";
            case NOT_COMPARED -> "Try again in a few seconds.";
            case UPLINK_LOST, ONCE_CUT_OFF ->
                    "Check the cables, and `ip link` on %s.".formatted(host);
            case NETWORK_SILENT ->
                    "Check the switch ports and their VLANs, of %s first. If the network only filters such frames, set the cluster option network-test=false."
                            .formatted(host);
            case SERVICE_UNREACHED ->
                    "Check the guests' network on %s, and on the VM's own host.".formatted(host);
            case SERVICE_BROKEN, MIGRATIONS_STOPPED -> "`systole doctor` shows what is suspected.";
            case MACHINE_TYPE -> "Upgrade QEMU on %s.".formatted(host);
            case BRIDGE_MISSING -> "Create the bridge on %s.".formatted(host);
            case STATE_UNAVAILABLE ->
                    "It is not started there either. Remove the cause; %s checks again within 30 s."
                            .formatted(host);
            case DEFINITION_DIFFERS ->
                    "The next start there would use the other definition. Make the files equal. `systole edit %s --sync` does that."
                            .formatted(resource);
            case BRIDGE_DOWN ->
                    "The guest would arrive without a network. Check `bridge link` on %s."
                            .formatted(host);
            case UNREACHABLE ->
                    "Root on each host must reach the hypervisor of the others without a prompt.";
        };
    }
}
