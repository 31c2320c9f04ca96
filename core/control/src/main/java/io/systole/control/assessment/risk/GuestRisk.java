package io.systole.control.assessment.risk;

import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.ForeignGuest;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.assessment.status.SuspicionText;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.report.Autostart;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.guest.migration.VmFindings;
import io.systole.model.ForeignText;
import io.systole.model.GuestLimits;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.hostfact.StrayGuest;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.Why;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A risk to a guest that its resource agent misses: a second copy, a dead service, or a fault in its definition.
sealed interface GuestRisk extends Risk {

    record Stray(StrayGuest guest) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster, Predicate<StrayGuest> which) {
            return cluster.observed().strays().stream().filter(which).map(Stray::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(guest.resource() + " " + guest.finding(), guest.advice());
        }
    }

    /// A resource that the histories show on several hosts, outside a migration.
    record ActiveTwice(Reason.ActiveTwice twice, Why why) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var found = new ArrayList<Risk>();
            for (PrimitiveState state : cluster.observed().primitives())
                if (state.nodes().size() > 1 && state.migration().route().isEmpty())
                    for (Why why : cluster.plan().why(state.id()))
                        for (Reason reason : Cause.reasons(why.causes()))
                            if (reason instanceof Reason.ActiveTwice it
                                    && it.resource().equals(why.outcome().name()))
                                found.add(new ActiveTwice(it, why));
            return found.stream().distinct();
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "%s runs on %s at once"
                            .formatted(twice.resource(), NameList.and(twice.nodes())),
                    (twice.vm()
                                    ? "Its disk may be damaged: check its file systems. Usually the hypervisor's autostart has started the second copy, so turn that off on each host. "
                                    : "Its data may be damaged. Find out what has started it outside the cluster. ")
                            + why.what());
        }
    }

    record Unhealthy(FailedCheck check) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            List<FailedCheck> failed = cluster.observed().failedChecks();
            if (failed.size() < 2) return failed.stream().map(Unhealthy::new);
            // An application fails with its database, so the database comes first.
            var graph = new DependencyGraph(cluster.snapshot().cib());
            return failed.stream()
                    .sorted(
                            Comparator.comparingLong(
                                    it -> graph.startsAfter(it.resource()).count()))
                    .map(Unhealthy::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    check.describe(), FailedCheckNotes.advice(cluster.snapshot(), check));
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            var others =
                    cluster.observed().failedChecks().stream()
                            .filter(it -> !it.equals(check))
                            .map(FailedCheck::resource)
                            .toList();
            String more =
                    others.isEmpty()
                            ? ""
                            : "; " + Description.subject(others, "is", "are") + " unhealthy, too";
            return new Description(
                    check.describe() + more,
                    SuspicionText.of(cluster.snapshot()).map(it -> it.sentences() + " ").orElse("")
                            + FailedCheckNotes.advice(cluster.snapshot(), check));
        }

        @Override
        public Stream<ClusterProblem> problems(AssessedCluster cluster) {
            return ClusterProblem.ofStates(cluster, List.of(check.resource()));
        }
    }

    /// @param subjects each is a VM or host with the kind of finding, such as `web.local-disk`
    record Found(VmFinding finding, List<String> subjects) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster, Finding.Severity severity) {
            var found =
                    VmFindings.of(cluster.snapshot()).stream()
                            .filter(it ->
                                    severityOf(it.kind()) == severity
                                            && !UntiedDisk.covers(it, cluster));
            return Risk.alike(found, VmFinding::commonPart)
                    .map(it ->
                            new Found(
                                    VmFinding.merged(it).getFirst(),
                                    it.stream().map(Found::subject).distinct().toList()));
        }

        private static Finding.Severity severityOf(VmFinding.Kind kind) {
            if (kind.isDanger()) return Finding.Severity.DANGER;
            return kind.isAdvice() ? Finding.Severity.ADVICE : Finding.Severity.WARNING;
        }

        private static String subject(VmFinding it) {
            String name = it.resource().equals(VmFinding.ALL) ? it.where() : it.resource();
            return name + "." + it.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(finding.sentence(), finding.advice());
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(finding.describe(), finding.advice());
        }
    }

    /// @param subjects the names of the guests
    record Foreign(NodeName host, List<String> subjects) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.snapshot().hosts().stream()
                    .flatMap(host ->
                            Risk.ifAny(
                                    cluster.observed().foreignGuests(host).stream()
                                            .map(ForeignGuest::name)
                                            .toList(),
                                    names -> new Foreign(host, names)));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "%s on %s outside the cluster"
                            .formatted(Description.subject(subjects, "runs", "run"), host),
                    "Nothing restarts such a guest, and its host can't be emptied. `systole add %s` gives it to the cluster."
                            .formatted(subjects.getFirst()));
        }
    }

    /// VMs that name one definition, as after a copy of a resource.
    record SameDefinition(String file, List<String> vms) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var guests =
                    cluster.snapshot().hosts().stream()
                            .limit(1)
                            .flatMap(host ->
                                    PrecheckPolicy.defined(cluster.snapshot(), host).stream());
            return Risk.alike(guests, it -> List.of(it.definition(), it.libvirtUri()))
                    .filter(it -> it.size() > 1)
                    .map(it ->
                            new SameDefinition(
                                    ForeignText.plain(it.getFirst().definition().orElseThrow()),
                                    it.stream().map(Hypervisor.Guest::resource).toList()));
        }

        @Override
        public List<String> subjects() {
            return vms;
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "%s have the same definition, %s".formatted(NameList.and(vms), file),
                    "The cluster may run that guest on two hosts at once, which destroys its disks. Keep one of the resources. `systole remove` leaves the guest running.");
        }
    }

    record StartsAtBoot(Autostart autostart) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.snapshot().reports().prechecks().autostarts().stream()
                    .map(StartsAtBoot::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    autostart.describe(),
                    "It would then run twice. Only the cluster may start it. On %s:"
                            .formatted(autostart.host()),
                    NextStep.of(autostart));
        }
    }

    record Leftover(LeftoverDomain domain) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.leftovers().stream().map(Leftover::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(domain.what(), domain.remedy() + ":", NextStep.of(domain));
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(
                    switch (domain.kind()) {
                        case SUSPENDED -> domain.resource() + " is suspended on " + domain.host();
                        case LEFTOVER ->
                                domain.resource() + " has a second domain on " + domain.host();
                    },
                    "`systole why %s` suggests a fix.".formatted(domain.resource()));
        }
    }

    /// The capabilities that the VMs' hypervisor lacks.
    record Limited(GuestLimits limits) implements GuestRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return GuestLimits.of(cluster.guests(_ -> true), cluster.observed()::guestKind).stream()
                    .map(Limited::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(limits.sentence(), limits.consequences());
        }
    }
}
