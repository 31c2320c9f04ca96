package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An operator's request, such as a drain, a migration or a stop: a change of the CIB, and the state that it should lead to.
///
/// A request changes nothing itself. [ChangePlan] computes its effects, and `RequestSubmission` writes it to the cluster.
///
/// Three methods can hold a request back. [#ready] makes it wait, an [#objection(Element)] means that there is nothing to
/// do, and a [#refusal] means that it would not work or would do harm.
public sealed interface Request
        permits DrainHosts,
                UndrainHosts,
                ResourceRequest,
                DependencyRequest,
                VmRequest,
                RestoreConfiguration,
                ShutDownCluster,
                CancelShutdown,
                DeclareCapacity {
    /// Returns the CIB with the requested change.
    Element in(Element document, Instant now);

    /// Returns the CIB with the requested change. Requests that depend on the scheduler's decision override this.
    default Element in(Snapshot cluster) {
        return in(cluster.document(), cluster.now());
    }

    /// Returns this request with the facts from the present CIB that [#progress] needs later, such as the VM's original host.
    default Request madeIn(Element document) {
        return this;
    }

    /// Returns the request's own remarks on its plan, as sentences.
    default List<String> notes(ChangePlan plan) {
        return List.of();
    }

    /// Records the operator's reason in the changed CIB; by default in a cluster option, where it does not replace the reason
    /// for a pin or a stop.
    default Element withReason(Element document, String reason) {
        return CibValues.withOption(document, CibValues.REASON, reason);
    }

    /// Returns a sentence if there is nothing to change, for example because the host is drained already.
    default Optional<String> objection(Element document) {
        return Optional.empty();
    }

    /// Like [#objection(Element)], for a request that may be made with `--force`.
    default Optional<String> objection(Element document, boolean isForced) {
        return objection(document);
    }

    /// Returns the reported defects that keep the VMs from moving as requested. `--force` overrides them.
    default List<MigrationProblem> defects(ChangePlan plan) {
        return List.of();
    }

    /// Returns [Progress.Done] if the cluster is ready for the change, or else what the request waits for.
    default Progress ready(ClusterView view) {
        return CibValues.isAnyHostOnline(view.document())
                ? new Progress.Done("")
                : Progress.notJoined();
    }

    /// Returns why the request is refused because of its plan, if it is.
    default Optional<RequestRefusal> refusal(ChangePlan plan) {
        return Optional.empty();
    }

    /// Whether the change is made at once, even if that may break another migration.
    default boolean isUrgent() {
        return this instanceof CancelMigration;
    }

    /// Whether the hosts run prechecks for the request's migrations.
    default boolean needsPrechecks() {
        return this instanceof DrainHosts
                || this instanceof UndrainHosts
                || this instanceof MigrateResource;
    }

    /// Whether the hosts must inspect their guests first. Before a stop, this reveals a disk snapshot that was just taken.
    default boolean needsCurrentReports() {
        return needsPrechecks() || stopped().isPresent();
    }

    /// Returns the resource that the request stops, permanently or for a restart.
    default Optional<String> stopped() {
        return Optional.empty();
    }

    /// Whether the request itself is consent to interrupt the [#stopped] resource. The resource's dependants still need consent.
    default boolean isConsent() {
        return false;
    }

    /// Returns how far the cluster has come with the request. `ProgressText` adds the sentences about drained hosts.
    Progress progress(ClusterView view);

    /// Returns a message about what continues in the cluster if the command ends early.
    String continuationMessage();

    /// Returns the command line that makes this request.
    String command();

    /// Returns the CIB after these requests, made one after the other.
    static Element allIn(Snapshot cluster, List<Request> requests) {
        Element document = cluster.document();
        for (Request request : requests) document = request.in(cluster.with(document));
        return document;
    }

    static DrainHosts drain(NodeName host) {
        return new DrainHosts(List.of(host), /* reason= */ Optional.empty());
    }
}
