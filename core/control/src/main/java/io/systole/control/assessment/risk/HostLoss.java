package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostScenario;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// A harm that the loss of one host would do now. [HostLosses] predicts it.
sealed interface HostLoss extends Risk {
    NodeName host();

    /// Returns the harm as a clause.
    String harm();

    /// Returns the next step for `status`.
    String remedy();

    default RiskKind kind() {
        return switch (this) {
            case NoQuorum _ -> RiskKind.LOSES_QUORUM;
            case StayDown _ -> RiskKind.STAYS_DOWN;
            case OfMemory _ -> RiskKind.LACKS_MEMORY;
            case NoPrimary _ -> RiskKind.NO_PRIMARY;
        };
    }

    /// While hosts are out of service, the harm is a [HostRisk.NoReserve] instead.
    static Stream<Risk> find(AssessedCluster cluster, Class<? extends HostLoss> kind) {
        return cluster.hasAllHostsInService()
                ? cluster.losses().harms().stream().filter(kind::isInstance).map(it -> it)
                : Stream.empty();
    }

    @Override
    default Description describe(AssessedCluster cluster) {
        return summarize(cluster);
    }

    @Override
    default Description summarize(AssessedCluster cluster) {
        return new Description("if %s were lost, %s".formatted(host(), harm()), remedy());
    }

    /// Whether a finding of the audit is about this harm.
    default boolean isShownBy(AuditFinding finding) {
        // A primary that no other host can replace is lost in a drain, too.
        return (finding.event() == HostScenario.LOST || this instanceof NoPrimary)
                && finding.hosts().contains(host())
                && switch (this) {
                    case NoQuorum _, Overfilled _ -> false;
                    case StayDown it ->
                            finding.effect() == AuditFinding.Effect.DOWN
                                    && !Collections.disjoint(it.subjects(), finding.resources());
                    case NoPrimary _ -> finding.effect() == AuditFinding.Effect.UNPROMOTED;
                    case LacksMemory _ -> finding.effect() == AuditFinding.Effect.OVERFILL;
                };
    }

    /// The other hosts would lose the quorum, or SBD would reset them.
    record NoQuorum(NodeName host, QuorumLoss then) implements HostLoss {
        @Override
        public String harm() {
            return then.describe();
        }

        @Override
        public String remedy() {
            return "To see the votes: corosync-quorumtool -s";
        }
    }

    /// @param givesWay the resources would be stopped on other hosts, to make room for those of the lost one
    record StayDown(NodeName host, List<String> subjects, boolean givesWay) implements HostLoss {
        @Override
        public String harm() {
            return NameList.and(subjects)
                    + (givesWay
                            ? " would be stopped to make room for a higher priority"
                            : " would stay down");
        }

        @Override
        public String remedy() {
            return givesWay
                    ? "To see what is lacking: systole audit"
                    : "To see the reason: systole why-not %s HOST".formatted(subjects.getFirst());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String other =
                    cluster.hosts(it -> !it.name().equals(host)).stream()
                            .map(NodeName::value)
                            .findFirst()
                            .orElse("HOST");
            return new Description(
                    "if %s is lost, %s will stay down".formatted(host, NameList.and(subjects)),
                    "No other host is allowed to run it and its dependencies, or has the capacity.",
                    NextStep.Known.WHY_NOT.with(subjects.getFirst(), other));
        }

        /// What is stopped anyway stays down after each loss, too.
        @Override
        public boolean isImplied(AssessedCluster cluster) {
            return !cluster.view().isSettled()
                    && ResourceRisk.downAfterPlan(cluster)
                            .map(Outcome::resource)
                            .toList()
                            .containsAll(subjects);
        }
    }

    record NoPrimary(NodeName host, List<String> subjects) implements HostLoss {
        @Override
        public String harm() {
            return "no instance of %s could be promoted".formatted(NameList.and(subjects));
        }

        @Override
        public String remedy() {
            return Description.askWhy(subjects);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            var found = cluster.auditFindings().filter(this::isShownBy).toList();
            return found.isEmpty()
                    ? summarize(cluster)
                    : new AvoidableOutage(new AuditProblem(found)).describe(cluster);
        }
    }

    /// All VMs would start, but not fit. This is accepted for the whole cluster, because the VMs change their hosts.
    sealed interface OfMemory extends HostLoss {}

    /// Found by a simulation with the measured memory.
    record LacksMemory(NodeName host, List<MemoryShortfall> overfills) implements OfMemory {
        @Override
        public String harm() {
            return MemoryShortfall.describeOverfills(overfills);
        }

        @Override
        public String remedy() {
            return MemoryShortfall.REMEDY;
        }
    }

    /// Found by sums alone: the host's VMs need `wanted` MB, and the other hosts in service have `free` MB.
    record Overfilled(NodeName host, long wanted, long free) implements OfMemory {
        @Override
        public String harm() {
            return "its VMs would need %d MB where %d MB are free".formatted(wanted, free);
        }

        @Override
        public String remedy() {
            return "`systole doctor` shows the details.";
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String what =
                    "the VMs of %s need %d MB, and the other hosts have %d MB free"
                            .formatted(host, wanted, free);
            return cluster.observed().memory().counts()
                    ? new Description(what, MemoryShortfall.REMEDY)
                    : CapacityRisk.withStrategy(
                            cluster,
                            what,
                            "If %s is lost or drained, they don't fit elsewhere. Without placement-strategy the scheduler overfills hosts."
                                    .formatted(host));
        }
    }
}
