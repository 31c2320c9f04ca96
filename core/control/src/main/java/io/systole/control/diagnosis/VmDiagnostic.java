package io.systole.control.diagnosis;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.status.OperationHistories;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.Dependencies;
import io.systole.control.edit.ResourceSettings;
import io.systole.control.report.VmFinding;
import io.systole.control.status.NextStep;
import io.systole.control.view.Snapshot;
import io.systole.control.workflow.ServiceCheck;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.PacemakerVersion;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.service.ServiceHealth;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds risky settings of VM resources for `systole doctor`, such as a missing `allow-migrate`, no stickiness, or a tight
/// migration timeout.
final class VmDiagnostic {

    /// The most VMs for which a fix is simulated. Each takes several runs of the scheduler.
    private static final int MAX_SIMULATED_VMS = 5;

    private final DiagnosisContext cluster;
    private final PacemakerVersion pacemaker;

    private final List<PrimitiveDefinition> vms = new ArrayList<>();

    private VmDiagnostic(DiagnosisContext cluster) {
        this.cluster = cluster;
        var configuration = cluster.snapshot().cib().configuration();
        this.pacemaker = cluster.snapshot().cib().pacemaker();

        configuration.resources().forEach(this::collect);
    }

    private void collect(ResourceDefinition resource) {
        switch (resource) {
            case PrimitiveDefinition primitive -> {
                if (primitive.agent().isVm(allowsMigration(primitive))) vms.add(primitive);
            }
            case GroupDefinition group -> group.members().forEach(this::collect);
            case ResourceDefinition.CloneDefinition _, ResourceDefinition.BundleDefinition _ -> {}
        }
    }

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        var diagnostic = new VmDiagnostic(cluster);
        diagnostic.liveMigration(found);
        diagnostic.migrationOptions(found);
        diagnostic.stickiness(found);
        diagnostic.management(found);
        diagnostic.groups(found);
        diagnostic.onChange(found);
        diagnostic.migrationChecks(found);
        diagnostic.emptyMigrationChecks(found);
        diagnostic.serviceChecks(found);
        for (PrimitiveDefinition vm : diagnostic.vms) diagnostic.migrationTimeout(vm, found);
    }

    private List<String> idsMatching(Predicate<PrimitiveDefinition> which) {
        return vms.stream().filter(which).map(PrimitiveDefinition::id).toList();
    }

    private Optional<String> setting(PrimitiveDefinition vm, String name) {
        return cluster.snapshot().observe().metaAttribute(vm.id(), name);
    }

    private boolean allowsMigration(PrimitiveDefinition vm) {
        return setting(vm, "allow-migrate").filter(LenientParser::isTrue).isPresent();
    }

    /// Reports a missing `allow-migrate`, unless the VM could not migrate anyway, as on a file system that only one host mounts.
    private void liveMigration(Consumer<Finding> found) {
        var withoutMigration = new ArrayList<>(idsMatching(vm -> !allowsMigration(vm)));
        for (VmFinding it : cluster.snapshot().reports().prechecks().findings())
            if (it.kind() == VmFinding.Kind.CANNOT_MIGRATE) withoutMigration.remove(it.resource());
        var simulatedTogether = new ArrayList<String>();
        var fixes = new ArrayList<Fix>();
        for (String vm : withoutMigration.stream().limit(MAX_SIMULATED_VMS).toList()) {
            // This VM may depend on an earlier one, so their fixes are simulated together. A VM
            // that the fix would not help is left out of the finding.
            simulatedTogether.add(vm);
            allowMigration(vm, simulatedTogether)
                    .ifPresentOrElse(
                            fixes::add,
                            () -> {
                                simulatedTogether.remove(vm);
                                withoutMigration.remove(vm);
                            });
        }
        Optional<Fix> fix = fixes.stream().findFirst();
        if (fix.isPresent())
            found.accept(
                    Finding.warning(
                            "%s may not migrate live (allow-migrate is not set)."
                                    .formatted(NameList.and(withoutMigration)),
                            "A drain stops it and starts it elsewhere."
                                    + noteOnOtherVms(withoutMigration),
                            NextStep.checked(() -> fix)));
    }

    /// Returns `allow-migrate=true` for `all` as a fix, if the drain of the VM's host then no longer interrupts the VM.
    private Optional<Fix> allowMigration(String vm, List<String> all) {
        Function<RemedyFactory, Stream<Remedy>> change =
                it -> all.stream().flatMap(each -> it.meta(each, "allow-migrate", "true"));
        var hosts = ActiveOnHost.hosts(cluster.document(), vm);
        return hosts.isEmpty()
                ? cluster.advisor().confirm(change)
                : cluster.advisor()
                        .forDrainOf(hosts.getFirst())
                        .confirm(new Goal.Spared(vm, hosts.getFirst()), change);
    }

    /// Reports risky values of `migrate_options`. No command is offered, because a changed parameter may restart the VM.
    private void migrationOptions(Consumer<Finding> found) {
        String remedy =
                " Remove that option at the VM's next downtime: a changed parameter may restart it.";
        List<String> postCopy = idsMatching(vm -> hasMigrationOption(vm, "postcopy"));
        if (!postCopy.isEmpty())
            found.accept(
                    new Finding(
                            Finding.Severity.WARNING,
                            "A fault during a migration can lose %s (post-copy in migrate_options)."
                                    .formatted(NameList.and(postCopy)),
                            "After the switch to post-copy neither host has the guest's whole memory."
                                    + remedy));
        List<String> peerToPeer = idsMatching(vm -> hasMigrationOption(vm, "--p2p"));
        if (!peerToPeer.isEmpty())
            found.accept(
                    new Finding(
                            Finding.Severity.ADVICE,
                            "A migration of %s can outlive its timeout (--p2p in migrate_options)."
                                    .formatted(NameList.and(peerToPeer)),
                            "libvirt keeps copying after the agent has been killed. With the policy continuity, Systole then waits and probes again; otherwise the VM is restarted."
                                    + remedy));
    }

    private static boolean hasMigrationOption(PrimitiveDefinition vm, String text) {
        return vm.instanceAttributes().stream()
                .flatMap(block -> block.pairs().stream())
                .anyMatch(pair ->
                        pair.name().equals("migrate_options") && pair.value().contains(text));
    }

    private void stickiness(Consumer<Finding> found) {
        List<String> withoutStickiness =
                idsMatching(vm ->
                        setting(vm, "resource-stickiness")
                                .filter(value -> !value.equals("0"))
                                .isEmpty());
        if (!withoutStickiness.isEmpty())
            found.accept(
                    Finding.warning(
                            "Nothing keeps %s on the current host (resource-stickiness is 0)."
                                    .formatted(NameList.and(withoutStickiness)),
                            "VMs move whenever a host returns, just to even out their number."
                                    + noteOnOtherVms(withoutStickiness),
                            command(withoutStickiness, "resource-stickiness", "100")));
    }

    /// Reports VMs that a changed parameter would reboot, because `on-change` is not set or `keep` can't work.
    private void onChange(Consumer<Finding> found) {
        if (cluster.snapshot().policy() == Policy.PACEMAKER) return;
        List<String> ineffective =
                idsMatching(vm ->
                        overwritesDefinition(vm)
                                && setting(vm, "on-change")
                                        .filter("keep"::equalsIgnoreCase)
                                        .isPresent());
        if (!ineffective.isEmpty())
            found.accept(
                    Finding.warning(
                            "on-change=keep has no effect on %s: a changed parameter reboots the VM."
                                    .formatted(NameList.and(ineffective)),
                            "With save_config_on_stop or sync_config_on_stop, checking a new config file would overwrite it."
                                    + noteOnOtherVms(ineffective),
                            command(ineffective, "on-change", "restart")));
        List<String> undecided =
                idsMatching(vm -> setting(vm, "on-change").isEmpty() && !overwritesDefinition(vm));
        if (!undecided.isEmpty())
            found.accept(
                    Finding.advice(
                            "Any change of a parameter reboots %s (on-change is not set)."
                                    .formatted(NameList.and(undecided)),
                            "With on-change=keep a VM keeps running if its host finds it with the new parameters; on-change=restart silences this suggestion."
                                    + noteOnOtherVms(undecided),
                            command(undecided, "on-change", "keep")));
    }

    /// Whether each monitor writes the running guest's definition to the file that the parameters name. `on-change=keep`
    /// runs a monitor with the new parameters, which would then overwrite the new file.
    private static boolean overwritesDefinition(PrimitiveDefinition vm) {
        return vm.instanceAttributes().stream()
                .flatMap(block -> block.pairs().stream())
                .anyMatch(
                        pair -> vm.agent().overwritesDefinition(Map.of(pair.name(), pair.value())));
    }

    /// Reports a `migration-check` under Pacemaker before 2.1.5. There a migration has no history entry of its own, and the
    /// checking monitor would replace the record of it.
    private void migrationChecks(Consumer<Finding> found) {
        if (pacemaker.recordsMigrationsSeparately()) return;
        List<String> ineffective =
                idsMatching(vm ->
                        setting(vm, "migration-check")
                                .filter(level -> !level.equals("0"))
                                .isPresent());
        if (!ineffective.isEmpty())
            found.accept(
                    Finding.warning(
                            "migration-check has no effect on %s."
                                    .formatted(NameList.and(ineffective)),
                            "It needs Pacemaker 2.1.5 or later. Upgrade Pacemaker, or turn the check off."
                                    + noteOnOtherVms(ineffective),
                            command(ineffective, "migration-check", "0")));
    }

    /// Reports a `migration-check` without `monitor_scripts`. The option sets the check level of a monitor. The agents ignore
    /// that level; only the scripts in `monitor_scripts` see it.
    private void emptyMigrationChecks(Consumer<Finding> found) {
        if (!pacemaker.recordsMigrationsSeparately()) return;
        Snapshot now = cluster.snapshot();
        List<String> empty =
                idsMatching(vm ->
                        setting(vm, "migration-check")
                                        .filter(level -> !level.equals("0"))
                                        .isPresent()
                                && now.hosts().stream()
                                        .allMatch(host ->
                                                now.observe()
                                                        .parameters(vm.id(), host)
                                                        .getOrDefault("monitor_scripts", "")
                                                        .isBlank()));
        if (!empty.isEmpty())
            found.accept(
                    new Finding(
                            Finding.Severity.WARNING,
                            "migration-check checks nothing for %s (monitor_scripts is not set)."
                                    .formatted(NameList.and(empty)),
                            "The agent passes even a paused guest. `systole check` sets up a check of its service."));
    }

    private void serviceChecks(Consumer<Finding> found) {
        List<String> checked = idsMatching(vm -> setting(vm, ServiceHealth.CHECK).isPresent());
        for (String vm : checked)
            ServiceCheck.of(cluster.document(), vm)
                    .flatMap(it -> it.obstacle(cluster.snapshot(), vm))
                    .ifPresent(it ->
                            found.accept(
                                    new Finding(
                                            Finding.Severity.WARNING,
                                            "The check of %s does not work.".formatted(vm),
                                            it)));
        List<NodeName> silent =
                checked.isEmpty() ? List.of() : ServiceCheck.hostsWithoutReport(cluster.snapshot());
        if (!silent.isEmpty())
            found.accept(
                    new Finding(
                            Finding.Severity.WARNING,
                            "The script that checks %s may be missing on %s, where systoled has not reported."
                                    .formatted(NameList.and(checked), NameList.and(silent)),
                            "Without %s the VM's monitor fails there. Install Systole's package."
                                    .formatted(ServiceCheck.SCRIPT)));
    }

    /// Reports VMs that share a group, which is often meant only to keep the configuration tidy.
    private void groups(Consumer<Finding> found) {
        var all = new HashSet<>(idsMatching(_ -> true));
        for (var group : Dependencies.of(cluster.snapshot().cib()).groups()) {
            List<String> members = group.members().stream().filter(all::contains).toList();
            if (members.size() < 2
                    || cluster.snapshot()
                            .observe()
                            .metaAttribute(group.id(), "ordered")
                            .isPresent()) continue;
            found.accept(
                    Finding.advice(
                            "The group %s makes %s depend on %s, and reboot with it."
                                    .formatted(
                                            group.id(),
                                            NameList.and(members.subList(1, members.size())),
                                            members.getFirst()),
                            "Each member needs those before it, on the same host. If the VMs are independent, take them out of the group; ordered=true on the group silences this suggestion.",
                            NextStep.NONE));
        }
    }

    private void management(Consumer<Finding> found) {
        for (PrimitiveDefinition vm : vms)
            if (!ResourceSettings.isManaged(cluster.document(), vm.id()))
                found.accept(
                        Finding.warning(
                                "The cluster only observes %s (is-managed=false)."
                                        .formatted(vm.id()),
                                "It is not started again when it fails.",
                                cluster.checked(it -> it.meta(vm.id(), "is-managed", "true"))));
    }

    private NextStep command(List<String> resources, String name, String value) {
        return cluster.checked(it -> it.meta(resources.getFirst(), name, value));
    }

    /// Returns a note that the suggested command covers only the first resource; empty if there is only one.
    static String noteOnOtherVms(List<String> resources) {
        return resources.size() == 1
                ? ""
                : " The command is for %s; the others need the same."
                        .formatted(resources.getFirst());
    }

    // ---- The timeout of live migrations.

    /// Reports a VM whose recorded migration took more than two thirds of its timeout, and suggests four times that
    /// duration.
    private void migrationTimeout(PrimitiveDefinition vm, Consumer<Finding> found) {
        Duration took = longestMigration(vm.id());
        Optional<OperationDefinition> operation =
                vm.operations().stream()
                        .filter(it -> it.attribute("name", "").equals("migrate_to"))
                        .findFirst();
        Duration limit = cluster.snapshot().observe().timeout(vm.id(), Task.MIGRATE_TO);
        if (took.multipliedBy(3).compareTo(limit.multipliedBy(2)) <= 0) return;
        String id = operation.map(it -> it.attribute("id", "")).orElse(vm.id() + "-migrate_to");
        found.accept(
                Finding.warning(
                        "A live migration of %s took %d s, and its timeout is %d s."
                                .formatted(vm.id(), took.toSeconds(), limit.toSeconds()),
                        "Pacemaker's own scheduler stops a VM that has not migrated in time. With the policy continuity, Systole extends the timeout itself.",
                        cluster.checked(it ->
                                it.timeout(vm.id(), Task.MIGRATE_TO, id, took.multipliedBy(4)))));
    }

    /// Returns the duration of the longest successful `migrate_to` in the histories, which keep only the latest from each
    /// host.
    private Duration longestMigration(String vm) {
        return new OperationHistories(cluster.snapshot().cib().status())
                .migrations(vm).stream()
                        .filter(it -> it.isDeparture() && it.entry().succeeded())
                        .map(it -> it.entry().duration())
                        .max(Duration::compareTo)
                        .orElse(Duration.ZERO);
    }
}
