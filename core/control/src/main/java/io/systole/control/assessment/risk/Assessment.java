package io.systole.control.assessment.risk;

import io.systole.control.Fencer;
import io.systole.control.assessment.risk.Protection.Level;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The risks of a cluster, and the only source of the verdict "Protected". `status` shows the worst risk, `doctor` all, `audit`
/// those that a CIB reveals, `wait` those that need an operator, and a plan those that it adds.
///
/// A rule runs when it is first needed. Not thread-safe.
public final class Assessment {
    /// @param accepted the administrator's reason
    private record Entry(RiskKind kind, Risk risk, Optional<String> accepted) {
        List<String> keys() {
            return AcceptedRisks.keys(kind, risk.subjects());
        }
    }

    private final AssessedCluster cluster;
    private final AcceptedRisks accepted;
    private final Map<RiskKind, List<Entry>> found = new EnumMap<>(RiskKind.class);

    Assessment(AssessedCluster cluster) {
        this.cluster = cluster;
        this.accepted = AcceptedRisks.in(cluster.document());
    }

    /// Assesses by the CIB and the hosts' reports.
    public static Assessment of(ClusterView view) {
        return of(view, /* leftovers= */ List.of());
    }

    public static Assessment of(ClusterView view, List<LeftoverDomain> leftovers) {
        return new Assessment(new AssessedCluster(view, leftovers));
    }

    /// Also queries the fencer, and audits a cluster that is not too large.
    ///
    /// @param status of the same view
    public static Assessment thorough(ClusterView view, ClusterStatus status, Fencer fencer) {
        return thorough(view, status, fencer, Audit.Workers.ONE_BY_ONE, Optional.empty());
    }

    /// @param isDaemonEnabled whether `systoled` starts at boot on the local host, if that is known
    public static Assessment thorough(
            ClusterView view,
            ClusterStatus status,
            Fencer fencer,
            Audit.Workers workers,
            Optional<Boolean> isDaemonEnabled) {
        var cluster =
                new AssessedCluster(view, status.resources(), status.troubles(), status.failures());
        cluster.examine(fencer, workers, isDaemonEnabled);
        return new Assessment(cluster);
    }

    /// Assesses and audits a saved CIB of any size.
    ///
    /// @param comparesPolicies whether the trials are made under the other policy, too
    public static AuditReport audit(
            Snapshot saved, boolean comparesPolicies, Audit.Workers workers) {
        var cluster = new AssessedCluster(ClusterView.ofSaved(saved), /* leftovers= */ List.of());
        cluster.audit(saved, comparesPolicies, workers);
        return new Assessment(cluster).auditReport();
    }

    private List<Entry> entries(RiskKind kind) {
        return found.computeIfAbsent(
                kind,
                _ ->
                        kind.rule
                                .apply(cluster)
                                .map(it ->
                                        new Entry(kind, it, accepted.reason(kind, it.subjects())))
                                .toList());
    }

    private Stream<Entry> entries(Predicate<RiskKind> kinds) {
        return Stream.of(RiskKind.values()).filter(kinds).flatMap(it -> entries(it).stream());
    }

    /// Returns the verdict: the first risk that is not accepted decides.
    public Protection protection() {
        Optional<Entry> worst =
                entries(RiskKind::lowersLevel).filter(it -> it.accepted().isEmpty()).findFirst();
        boolean isSimulated =
                worst.stream().allMatch(it -> it.kind().compareTo(RiskKind.UNFENCEABLE) >= 0);
        List<NodeName> mayLose = isSimulated ? cluster.losses().survived() : List.of();
        if (worst.isPresent()) {
            RiskKind kind = worst.get().kind();
            Description text = worst.get().risk().summarize(cluster);
            return new Protection(
                    kind.grade.level,
                    kind.grade.urgency,
                    text.what(),
                    Optional.of(text.why()),
                    text.next().command(),
                    mayLose,
                    /* unknown= */ List.of(),
                    Optional.of(kind.id()),
                    /* accepted= */ List.of());
        }
        List<String> unknown = Unknowns.of(cluster);
        List<String> passed =
                entries(RiskKind::lowersLevel).map(it -> it.kind().id()).distinct().toList();
        String reason =
                (unknown.isEmpty() ? "" : "as far as is known, ")
                        + "all VMs run, and "
                        + (cluster.view().isSettled()
                                ? "the cluster can lose any one host"
                                : "changes are under way")
                        + (passed.isEmpty()
                                ? ""
                                : ", apart from what is accepted (%s)"
                                        .formatted(String.join(", ", passed)));
        return new Protection(
                Level.PROTECTED,
                Protection.Urgency.USUAL,
                reason,
                /* remedy= */ Optional.empty(),
                /* command= */ Optional.empty(),
                mayLose,
                unknown,
                /* risk= */ Optional.empty(),
                passed);
    }

    /// Returns all risks, the worst first and the accepted ones last.
    public List<Finding> findings() {
        return findings(entries(_ -> true));
    }

    private List<Finding> findings(Stream<Entry> entries) {
        return entries.filter(it -> !it.risk().isImplied(cluster))
                .map(this::finding)
                .sorted(
                        Comparator.comparing(Finding::severity)
                                .thenComparing(it -> it.accepted().isPresent()))
                .toList();
    }

    private Finding finding(Entry entry) {
        Description text = entry.risk().describe(cluster);
        return new Finding(
                entry.kind(),
                entry.risk().subjects().stream().map(Object::toString).toList(),
                text.sentence(cluster),
                text.why(),
                text.next(),
                entry.accepted());
    }

    private AuditReport auditReport() {
        Audit all = cluster.audit().orElseThrow();
        List<AuditFinding> open =
                all.findings().stream()
                        .filter(it -> !AvoidableOutage.isAccepted(it, cluster, accepted))
                        .toList();
        Stream<Entry> others =
                entries(it ->
                                it.grade.severity != Finding.Severity.ADVICE
                                        || it == RiskKind.RESTART_AFTER_LOSS)
                        .filter(it ->
                                it.accepted().isPresent()
                                        || !AvoidableOutage.isAmong(it.risk(), open));
        return new AuditReport(
                protection(),
                new Audit(all.policy(), all.trials(), open, all.absent(), all.down()),
                findings(others));
    }

    /// Returns what needs an operator in an idle cluster: the first problem of each resource or host.
    public List<ClusterProblem> problems() {
        var problems =
                entries(it -> it.compareTo(RiskKind.HELD) <= 0)
                        .flatMap(it -> it.risk().problems(cluster))
                        .sorted(
                                Comparator.comparing(
                                        it -> it.kind() != ClusterProblem.Kind.IN_DOUBT));
        return Risk.alike(problems, ClusterProblem::name).map(List::getFirst).toList();
    }

    /// Returns the dangers of the configuration that an earlier state does not have, as clauses.
    ///
    /// @param earlier called only if there is a danger
    public List<String> dangersAddedTo(Supplier<Assessment> earlier) {
        Predicate<RiskKind> kinds =
                it -> it.lowersLevel() && (it.isAcceptable() || it == RiskKind.UNFENCEABLE);
        List<Entry> dangers = entries(kinds).filter(it -> it.accepted().isEmpty()).toList();
        if (dangers.isEmpty()) return List.of();
        Set<String> known =
                earlier.get()
                        .entries(kinds)
                        .filter(it -> it.accepted().isEmpty())
                        .flatMap(it -> it.keys().stream())
                        .collect(Collectors.toSet());
        return dangers.stream()
                .filter(it -> !known.containsAll(it.keys()))
                .map(it -> it.risk().summarize(cluster).what())
                .toList();
    }

    /// Returns the hosts whose loss the cluster is known not to survive.
    public List<NodeName> hostsAtRisk() {
        return cluster.losses().notSurvived();
    }

    /// Returns the keys by which [AcceptedRisks] would name the present risks of a kind.
    public List<String> keys(RiskKind kind) {
        return entries(kind).stream().flatMap(it -> it.keys().stream()).distinct().toList();
    }
}
