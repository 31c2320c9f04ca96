package io.systole.simulator.remedy;

import io.systole.model.Commands;
import io.systole.scheduler.placement.observe.ConfiguredResources;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Reason;
import java.util.List;
import java.util.Optional;

/// The advice for a migration that libvirt refuses as unsafe, because it does not take the storage for shared, or a disk is cached.
/// It is no [Fix]: only the operator knows whether libvirt is right.
public final class UnsafeMigration {
    private static final String ERROR = "Unsafe migration";
    private static final String OPTION = "--unsafe";

    private UnsafeMigration() {}

    /// Returns the command that allows such migrations.
    ///
    /// @param options the VM's `migrate_options`, which the command keeps
    public static String command(String vm, String options) {
        return Commands.of(
                        "crm_resource --resource {0} --set-parameter migrate_options --parameter-value={1}")
                .with(vm, (options + " " + OPTION).strip())
                .pacemaker();
    }

    /// Whether the cause is a migration that libvirt has refused as unsafe, and would refuse again.
    static boolean isRefused(Cause cause, Explanation plan) {
        return cause.reason() instanceof Reason.MigrationFailed failed
                && cause.isDueTo(it -> it instanceof Reason.Failure failure && isRefusal(failure))
                && !options(failed.resource(), plan.observation().configured()).contains(OPTION);
    }

    /// Returns what to check and to do, if one of the causes is such a refusal.
    static Optional<String> advice(List<Cause> causes, Explanation plan) {
        for (Cause cause : causes.stream().flatMap(Cause::all).toList())
            if (cause.reason() instanceof Reason.MigrationFailed failed && isRefused(cause, plan))
                return Optional.of(advice(failed.resource(), plan.observation().configured()));
        return Optional.empty();
    }

    private static String advice(String vm, ConfiguredResources configured) {
        String keep =
                configured.keepsRunningAfterChange(vm)
                        ? ""
                        : Commands.metaAttribute(vm, "on-change", "keep").pacemaker() + " && ";
        return "If all hosts share the storage of %s, and each of its disks has cache='none', allow its migration: `%s`"
                .formatted(vm, keep + command(vm, options(vm, configured)));
    }

    /// The error is the exit reason or, once the history is cleaned up, the result.
    private static boolean isRefusal(Reason.Failure failure) {
        return failure.detail().orElse(failure.value()).contains(ERROR);
    }

    private static String options(String vm, ConfiguredResources configured) {
        return configured.parameters(vm).getOrDefault("migrate_options", "");
    }
}
