package io.systole.scheduler.facts.transfer;

import io.systole.model.Behavior;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.Policy;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// The settings that help a live migration converge when a libvirt guest changes its memory faster than it is copied. Only the
/// policy `continuity` uses them.
///
/// @param throttles whether QEMU may slow down the guest's CPUs (`migration-throttle`)
/// @param maxPause  how long the guest may be paused at the end (`migration-max-pause`); zero leaves that to libvirt
public record ConvergenceOptions(boolean throttles, Duration maxPause) {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
    private static final String AUTO_CONVERGE = "--auto-converge";

    /// @param parameters the agent's parameters
    public static ConvergenceOptions of(
            Policy policy, Primitive vm, Map<String, String> parameters) {
        if (!policy.has(Behavior.CONVERGE_BUSY_GUESTS) || !isQemu(vm, parameters))
            return new ConvergenceOptions(/* throttles= */ false, /* maxPause= */ Duration.ZERO);
        // The administrator may have set the pause already: by `migration_downtime`, or by
        // `--timeout`, after which virsh pauses the guest until it has arrived. Post-copy converges
        // without a longer pause.
        boolean hasOwnPause =
                LenientParser.atLeast(parameters.getOrDefault("migration_downtime", "0"), 0) > 0
                        || parameters.getOrDefault("migrate_options", "").contains("--timeout");
        return new ConvergenceOptions(
                vm.meta("migration-throttle").flatMap(LenientParser::bool).orElse(true),
                hasOwnPause || TransferMode.of(parameters) == TransferMode.POST_COPY
                        ? Duration.ZERO
                        : vm.meta("migration-max-pause")
                                .flatMap(Interval::parse)
                                .map(Interval::toDuration)
                                .orElse(MAX_PAUSE));
    }

    /// Without the parameter `hypervisor` the agent uses libvirt's default, which is QEMU on all but Xen hosts.
    private static boolean isQemu(Primitive vm, Map<String, String> parameters) {
        String hypervisor = parameters.getOrDefault("hypervisor", "");
        return vm.agent().type().equals("VirtualDomain")
                && (hypervisor.isEmpty() || hypervisor.startsWith("qemu"));
    }

    /// Returns the value of `migrate_options` for `migrate_to`, if it differs from the configured one. Other operations must not
    /// get this value: their parameters are compared with the configuration, and a difference restarts the VM.
    public Optional<String> migrateOptions(Map<String, String> parameters) {
        String options = parameters.getOrDefault("migrate_options", "");
        return throttles && !options.contains(AUTO_CONVERGE)
                ? Optional.of((options + " " + AUTO_CONVERGE).strip())
                : Optional.empty();
    }
}
