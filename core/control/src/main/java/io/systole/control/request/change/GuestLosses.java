package io.systole.control.request.change;

import static java.util.stream.Collectors.joining;

import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.ForeignGuest;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.guest.migration.VmFindings;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Builds the refusals and warnings of a [ChangePlan] that would make a guest lose data, such as its TPM state. They are based on
/// the [VmFinding]s that the hosts report.
public record GuestLosses(ChangePlan plan) {
    private static final String OVERRIDE =
            "To do without that, stop, start, restart, relocate and drain take --force.";

    private Stream<VmFinding> findings() {
        return plan.before().reports().prechecks().findings().stream();
    }

    private boolean stops(String vm) {
        return plan.outages().stream().map(Outage::resource).anyMatch(vm::equals);
    }

    private boolean migrates(String vm) {
        return plan.impact().live().stream().anyMatch(it -> it.resource().equals(vm));
    }

    /// Returns where the VM boots next, if the plan shows it.
    private Optional<NodeName> bootsOn(String vm) {
        return plan.outages().stream()
                .filter(it -> it.resource().equals(vm))
                .flatMap(it -> it.to().stream())
                .findFirst()
                .or(() -> Optional.ofNullable(plan.starts().get(vm)));
    }

    /// Returns whether the plan loses the TPM state or UEFI variables that the finding is about. A volatile TPM is lost by
    /// any stop. Other state that is not saved on shared storage exists only on the hosts that report a finding about it,
    /// so it is lost if the VM boots on another host.
    private boolean losesState(VmFinding finding) {
        if (!finding.kind().isOfState()) return false;
        if (finding.kind() == Kind.TPM_VOLATILE && stops(finding.resource())) return true;
        Optional<NodeName> next = bootsOn(finding.resource());
        return next.isPresent()
                && findings()
                        .noneMatch(it ->
                                it.resource().equals(finding.resource())
                                        && it.kind().isOfState()
                                        && it.host().equals(next));
    }

    private static String loss(VmFinding finding) {
        return "%s would lose state that it may need to boot: %s."
                .formatted(finding.resource(), finding.describe());
    }

    /// Returns the refusal of a plan that loses data. Consent to an interruption does not cover a loss of data. A VM that
    /// is stopped or started even without the request is no reason to refuse it.
    Optional<String> ofData() {
        return refusalForLostState()
                .or(this::refusalForOutdatedDisks)
                .or(this::refusalForForeignGuests);
    }

    /// Refuses the stop of storage that a guest outside the cluster uses.
    private Optional<String> refusalForForeignGuests() {
        Observation before = plan.before().observe();
        if (ClusterShutdown.isInForce(plan.changed())
                || plan.before().hosts().stream()
                        .allMatch(it -> before.foreignGuests(it).isEmpty()))
            return Optional.empty();
        Observation after = plan.atRest().observe();
        var reasons = new ArrayList<String>();
        for (NodeName host : plan.before().hosts())
            for (ForeignGuest guest : before.foreignGuests(host)) {
                var stopped = new ArrayList<>(before.storageBeneath(guest, host));
                stopped.removeAll(after.storageBeneath(guest, host));
                if (!stopped.isEmpty())
                    reasons.add(
                            "%s, and would lose %s. First %s."
                                    .formatted(
                                            guest.describe(host),
                                            NameList.and(stopped),
                                            guest.remedy()));
            }
        return Optional.of(String.join("\n", reasons)).filter(it -> !it.isEmpty());
    }

    private Optional<String> refusalForLostState() {
        if (findings().noneMatch(this::losesState)) return Optional.empty();
        Set<String> anyway = plan.interruptedOrStartedAnyway();
        return refusal(
                findings()
                        .filter(it -> losesState(it) && !anyway.contains(it.resource()))
                        .map(it -> loss(it) + " " + it.advice()),
                OVERRIDE);
    }

    private Optional<String> refusalForOutdatedDisks() {
        List<VmFinding> stopped =
                VmFindings.of(plan.before()).stream()
                        .filter(it -> it.kind() == Kind.DISK_OUTDATED && stops(it.resource()))
                        .toList();
        if (stopped.isEmpty()) return Optional.empty();
        Set<String> anyway = plan.interruptedOrStartedAnyway();
        return refusal(
                stopped.stream()
                        .filter(it -> !anyway.contains(it.resource()))
                        .map(it -> it.sentence() + " " + it.advice()),
                OVERRIDE);
    }

    /// Returns the refusal of migrations that libvirt would reject because of snapshots.
    Optional<String> ofSnapshots() {
        return refusal(
                findings()
                        .filter(it -> it.kind() == Kind.SNAPSHOTS && migrates(it.resource()))
                        .map(it -> it.sentence() + " " + it.advice()),
                "To try anyway, add --force.");
    }

    private static Optional<String> refusal(Stream<String> reasons, String override) {
        return Optional.of(reasons.collect(joining("\n")))
                .filter(it -> !it.isEmpty())
                .map(it -> it + "\n" + override);
    }

    /// Returns the warnings for the plan, as sentences.
    public Stream<String> warnings() {
        return findings()
                .flatMap(it -> {
                    if (losesState(it)) return Stream.of("Warning: " + loss(it));
                    boolean hindersMigration =
                            it.kind() == Kind.SNAPSHOTS || it.kind() == Kind.CANNOT_MIGRATE;
                    boolean matters =
                            it.kind().isUnsavedChange()
                                    ? stops(it.resource())
                                    : hindersMigration && migrates(it.resource());
                    return matters
                            ? Stream.of(
                                    "Warning: %s. %s"
                                            .formatted(
                                                    it.describe(),
                                                    VmFindings.advised(plan.before(), it).advice()))
                            : Stream.empty();
                });
    }
}
