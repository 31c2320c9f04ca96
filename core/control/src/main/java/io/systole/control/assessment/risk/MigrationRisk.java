package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ForcedMigrations;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.model.NameList;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Something that prevents or endangers a live migration.
sealed interface MigrationRisk extends Risk {

    /// A missing `allow-migrate`, unless the VM could not migrate anyway, as on a file system that only one host mounts.
    record NotAllowed(List<String> subjects, Fix fix) implements MigrationRisk {
        /// The most VMs for which a fix is simulated. Each takes several runs of the scheduler.
        private static final int MAX_SIMULATED = 5;

        static Stream<Risk> find(AssessedCluster cluster) {
            var vms = new ArrayList<>(cluster.guests(it -> !cluster.allowsMigration(it)));
            for (VmFinding it : cluster.snapshot().reports().prechecks().findings())
                if (it.kind() == VmFinding.Kind.CANNOT_MIGRATE) vms.remove(it.resource());
            var fixes = new ArrayList<Fix>();
            // A VM may depend on an earlier one, so their fixes are simulated together.
            for (String vm : vms.stream().limit(MAX_SIMULATED).toList())
                allow(List.copyOf(vms.subList(0, vms.indexOf(vm) + 1)), cluster)
                        .ifPresentOrElse(fixes::add, () -> vms.remove(vm));
            return Risk.ifAny(fixes, it -> new NotAllowed(vms, it.getFirst()));
        }

        /// Returns `allow-migrate=true` for all as a fix, if a drain then no longer interrupts the last.
        private static Optional<Fix> allow(List<String> vms, AssessedCluster cluster) {
            Function<RemedyFactory, Stream<Remedy>> change =
                    it -> vms.stream().flatMap(vm -> it.meta(vm, "allow-migrate", "true"));
            var hosts = ActiveOnHost.hosts(cluster.document(), vms.getLast());
            return hosts.isEmpty()
                    ? cluster.advisor().confirm(change)
                    : cluster.advisor()
                            .forDrainOf(hosts.getFirst())
                            .confirm(new Goal.Spared(vms.getLast(), hosts.getFirst()), change);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return VmSettingRisk.ofVms(
                    subjects,
                    "{} may not migrate live (allow-migrate is not set)",
                    "A drain stops it and starts it elsewhere.",
                    NextStep.checked(() -> Optional.of(fix)));
        }
    }

    private static List<String> withOption(String option, AssessedCluster cluster) {
        return cluster.guests(vm ->
                cluster.parameters(vm)
                        .anyMatch(it -> it.getOrDefault("migrate_options", "").contains(option)));
    }

    record CopiedDisks(List<String> subjects) implements MigrationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(vm ->
                            cluster.parameters(vm)
                                    .limit(1)
                                    .anyMatch(it ->
                                            it.getOrDefault("migrate_options", "")
                                                    .contains("--copy-storage"))),
                    CopiedDisks::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "only a live migration carries the disks of %s (--copy-storage in migrate_options)"
                            .formatted(NameList.and(subjects)),
                    "Systole starts the VM on no other host, so it stays down when its host is lost. Pacemaker's own scheduler starts it elsewhere, without a disk or from an old copy. Put the disks on shared or replicated storage.");
        }
    }

    record PostCopy(List<String> subjects) implements MigrationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(withOption("postcopy", cluster), PostCopy::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "a fault during a migration can lose %s (post-copy in migrate_options)"
                            .formatted(NameList.and(subjects)),
                    "After the switch to post-copy neither host has the guest's whole memory. Remove that option at the VM's next downtime: a changed parameter may restart it.");
        }
    }

    record PeerToPeer(List<String> subjects) implements MigrationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(withOption("--p2p", cluster), PeerToPeer::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "a migration of %s can outlive its timeout (--p2p in migrate_options)"
                            .formatted(NameList.and(subjects)),
                    "libvirt keeps copying after the agent has been killed. With the policy continuity, Systole then waits and probes again; otherwise the VM is restarted. Remove that option at the VM's next downtime: a changed parameter may restart it.");
        }
    }

    /// A recorded migration took more than two thirds of its timeout. The histories keep only the latest from each host.
    record TightTimeout(String vm, Duration took, Duration limit) implements MigrationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var histories = new OperationHistories(cluster.snapshot().cib().status());
            return cluster.guests(_ -> true).stream()
                    .flatMap(vm -> {
                        Duration limit = cluster.observed().timeout(vm, Task.MIGRATE_TO);
                        return histories.migrations(vm).stream()
                                .filter(it -> it.isDeparture() && it.entry().succeeded())
                                .map(it -> it.entry().duration())
                                .max(Duration::compareTo)
                                .filter(it -> it.toMillis() * 3 > limit.toMillis() * 2)
                                .map(it -> new TightTimeout(vm, it, limit))
                                .stream();
                    });
        }

        @Override
        public List<String> subjects() {
            return List.of(vm);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String id = cluster.operationId(vm, Task.MIGRATE_TO);
            return new Description(
                    "a live migration of %s took %d s, and its timeout is %d s"
                            .formatted(vm, took.toSeconds(), limit.toSeconds()),
                    "Pacemaker's own scheduler stops a VM that has not migrated in time. With the policy continuity, Systole extends the timeout itself.",
                    cluster.checked(
                            it -> it.timeout(vm, Task.MIGRATE_TO, id, took.multipliedBy(4))));
        }
    }

    /// The VM's declared memory can't be copied within the timeout. Only the policy `continuity` extends that by itself.
    record ShortTimeout(String vm, Duration needed, Duration limit) implements MigrationRisk {
        /// What a network of 1 Gbit/s carries.
        private static final int MB_PER_SECOND = 100;

        static Stream<Risk> find(AssessedCluster cluster) {
            if (cluster.snapshot().policy() != Policy.PACEMAKER) return Stream.empty();
            return cluster.vms().stream()
                    .filter(it -> cluster.allowsMigration(it.id()))
                    .map(it ->
                            new ShortTimeout(
                                    it.id(),
                                    Duration.ofSeconds(
                                            Math.ceilDiv(it.memory().orElse(0), MB_PER_SECOND)),
                                    cluster.observed().timeout(it.id(), Task.MIGRATE_TO)))
                    .flatMap(it -> Risk.when(it.needed().compareTo(it.limit()) > 0, it));
        }

        @Override
        public List<String> subjects() {
            return List.of(vm);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String id = cluster.operationId(vm, Task.MIGRATE_TO);
            return new Description(
                    "%s has %d s to migrate, and its memory takes %d s at %d MB/s"
                            .formatted(vm, limit.toSeconds(), needed.toSeconds(), MB_PER_SECOND),
                    "Under the policy pacemaker, a VM that has not migrated in time is rebooted.",
                    cluster.checked(
                            it -> it.timeout(vm, Task.MIGRATE_TO, id, needed.multipliedBy(4))));
        }
    }

    record FailedPrecheck(MigrationProblem problem) implements MigrationRisk {
        /// Each examined problem costs a run of the scheduler.
        static final int MAX_EXAMINED = 50;

        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.snapshot().reports().prechecks().problems().stream()
                    .limit(MAX_EXAMINED)
                    .filter(it -> mayGoThere(cluster.snapshot(), it))
                    .map(FailedPrecheck::new);
        }

        /// A host from which the VM is banned does not need the VM's files.
        private static boolean mayGoThere(Snapshot now, MigrationProblem problem) {
            Element moved =
                    MigrationRule.begin(
                            now.document(), problem.resource(), problem.host(), now.now());
            // The problem itself would prevent the migration, so it is overridden as by `--force`.
            Element forced = ForcedMigrations.overriding(now.with(moved), List.of(problem));
            return now.with(forced).schedule().impact().live().stream()
                    .anyMatch(it ->
                            it.resource().equals(problem.resource())
                                    && it.to().equals(problem.host()));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(problem.sentence(), problem.advice());
        }
    }

    record Unexamined(int count) implements MigrationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            int count =
                    cluster.snapshot().reports().prechecks().problems().size()
                            - FailedPrecheck.MAX_EXAMINED;
            return Risk.when(count > 0, new Unexamined(count));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    count + " more findings against migrations were not examined",
                    "`systole drain HOST --plan` shows those that matter for a host.");
        }
    }

    /// Prechecks that have not run. Storage that starts only with the VM is no fault, and a silent host is a risk of its own.
    record NotChecked(MissedPrecheck.Warning warning) implements MigrationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            if (PrecheckPolicy.vms(cluster.snapshot().cib()).isEmpty()) return Stream.empty();
            var reports = cluster.snapshot().reports();
            var silent = new HashSet<>(InstallationRisk.NoReport.hostsOf(cluster));
            for (TaskFailure it : cluster.failures())
                if (!reports.failures().contains(it)) it.host().ifPresent(silent::add);
            var missed =
                    reports.prechecks().missed().stream()
                            .filter(it -> it.reason() != MissedPrecheck.Reason.NOT_READY)
                            .filter(it -> it.host().filter(silent::contains).isEmpty())
                            .toList();
            return MissedPrecheck.warnings(missed).stream().map(NotChecked::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(warning.sentence(), warning.advice());
        }
    }

    /// Guests that can't migrate to one host, because its processor or QEMU differs.
    record Incompatible(List<MigrationProblem> alike) implements MigrationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var problems = new ArrayList<MigrationProblem>();
            for (String vm : PrecheckPolicy.vms(cluster.snapshot().cib()))
                for (var target : cluster.observed().unfitTargets(vm).entrySet())
                    for (HostFact.Unfit it : target.getValue())
                        if (it.defect().endsWithBoot()
                                && it.defect() != HostFact.Defect.NOT_COMPARED)
                            problems.add(MigrationProblem.of(target.getKey(), it));
            return Risk.alike(problems.stream(), it -> List.of(it.host(), it.kind()))
                    .map(Incompatible::new);
        }

        @Override
        public List<String> subjects() {
            return alike.stream().map(MigrationProblem::resource).toList();
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            MigrationProblem first = alike.getFirst();
            List<String> others = subjects().subList(1, alike.size());
            return new Description(
                    first.sentence()
                            + (others.isEmpty() ? "" : " Nor can " + NameList.and(others) + "."),
                    first.kind() == MigrationProblem.Kind.MACHINE_TYPE
                            ? first.advice()
                                    + " Until then, a VM whose definition names this type can't start there either."
                            : processorAdvice(HostPlatform.all(cluster.document()).values()));
        }

        private static String processorAdvice(Collection<HostPlatform> platforms) {
            var vendors = platforms.stream().map(HostPlatform::vendor).filter(it -> !it.isEmpty());
            if (vendors.distinct().count() > 1)
                return "No model makes a migration between processors of different vendors safe. Keep each VM on hosts of one vendor.";
            var models =
                    platforms.stream()
                            .map(HostPlatform::models)
                            .filter(it -> !it.isEmpty())
                            .toList();
            return models.stream()
                    .flatMap(Collection::stream)
                    .filter(model -> models.stream().allMatch(it -> it.contains(model)))
                    .findFirst()
                    .map(
                            "All hosts that are online can run the model %1$s. Put <cpu mode='custom'><model>%1$s</model></cpu> into the definitions (`systole edit`), and restart the VMs. `virsh hypervisor-cpu-baseline` finds further common features."
                                    ::formatted)
                    .orElse(
                            "Boot such VMs on the host with the oldest processor, or hide the features in their definitions.");
        }
    }
}
