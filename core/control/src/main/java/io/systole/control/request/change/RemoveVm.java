package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.ReferenceRemover;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.ResourceChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The request for the first step of `systole remove`. `VmRemoval` takes the later steps, such as erasing histories.
///
/// It begins a [ResourceRelease], which takes the VM out of the configuration at once and leaves the guest running. With
/// `isStopping` it only stops the VM, detached from its dependants so that they keep running. The VM stays configured until
/// it has stopped, because the stop of a removed resource has only the default timeout.
public record RemoveVm(String vm, boolean isStopping) implements VmRequest {
    @Override
    public List<String> resources() {
        return List.of(vm);
    }

    @Override
    public Element in(Element document, Instant now) {
        if (objection(document).isPresent()) return document;
        return isStopping
                ? TargetRole.stopped(ReferenceRemover.detached(document, vm), vm)
                : ResourceRelease.begin(document, vm);
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        Element before = plan.before().document();
        Set<String> left =
                constraintsAndTags(ReferenceRemover.removed(before, vm))
                        .map(Element::id)
                        .collect(Collectors.toSet());
        List<String> gone =
                constraintsAndTags(before)
                        .map(Element::id)
                        .filter(it -> !left.contains(it))
                        .toList();
        var hosts = ActiveOnHost.hosts(before, vm);
        var notes = new ArrayList<String>();
        notes.add(
                isStopping || hosts.isEmpty()
                        ? "%s is removed from the cluster.".formatted(vm)
                        : "%s is removed from the cluster, and keeps running on %s."
                                .formatted(vm, NameLookup.list(hosts)));
        if (!gone.isEmpty()) notes.add("Removed with it: %s.".formatted(NameList.and(gone)));
        List<String> needs = needs(plan);
        if (!isStopping && !hosts.isEmpty() && !needs.isEmpty())
            notes.add(
                    "%s can't be emptied while %s runs there, and keeps %s for it."
                            .formatted(NameLookup.list(hosts), vm, NameList.and(needs)));
        return notes;
    }

    /// Returns the resources that the VM must run with.
    private List<String> needs(ChangePlan plan) {
        return Dependencies.of(plan.before().cib()).colocations().stream()
                .filter(it -> it.resource().equals(vm) && it.points().isInfinity())
                .map(Dependencies.Colocation::with)
                .toList();
    }

    private static Stream<Element> constraintsAndTags(Element document) {
        return Stream.of("constraints", "tags").flatMap(it -> CibValues.entries(document, it));
    }

    /// If the VM is no longer configured, an earlier `systole remove` has made this change, and only its later steps
    /// remain.
    @Override
    public Optional<String> objection(Element document) {
        return ResourceSettings.find(document, vm).isEmpty()
                ? Optional.of("Completing the removal of %s.".formatted(vm))
                : Optional.empty();
    }

    /// Waits for the VM's running operations. The removal erases the VM's history, and a late result would recreate it.
    @Override
    public Progress ready(ClusterView view) {
        return isStopping || view.isSettled(vm)
                ? VmRequest.super.ready(view)
                : new Progress.UnderWay("Waiting for the operations on %s to end.".formatted(vm));
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        var observed = plan.before().observe();
        if (observed.metaAttribute(vm, "remote-node").isPresent())
            return RequestRefusal.of(
                    "%s is a guest node. First run: pcs cluster node remove-guest %s"
                            .formatted(vm, vm));
        var doubt =
                observed.primitives().stream()
                        .filter(it -> it.id().equals(vm))
                        .flatMap(it -> it.doubt().stream())
                        .findFirst();
        if (doubt.isPresent()) return RequestRefusal.of(doubt.get().describe());
        if (isStopping) return RefusalReasons.whyNotStopped(plan, vm);
        // The host needs a second to report the guest, and the drain would stop its storage at
        // once.
        for (NodeName host : ActiveOnHost.hosts(plan.before().document(), vm))
            if (Drain.isOn(plan.before().document(), host))
                return RequestRefusal.of(
                        "%s runs on %s, which is being drained. Add --stop, or first: systole undrain %2$s --stay"
                                .formatted(vm, host));
        // The release switches off the cluster option that stops removed resources. Refuse if the
        // plan would stop the VM all the same.
        return plan.schedule().explanation().summary().changes().stream()
                .filter(it -> it.resource().equals(vm) && it.verb() == ResourceChange.Verb.STOP)
                .findFirst()
                .map(_ ->
                        "The cluster would stop %s, although %s would be switched off."
                                .formatted(vm, ResourceRelease.option(plan.changed())))
                .flatMap(RequestRefusal::of);
    }

    @Override
    public Optional<String> stopped() {
        return Optional.of(vm).filter(_ -> isStopping);
    }

    @Override
    public boolean isConsent() {
        return isStopping;
    }

    /// A VM that is still configured is being stopped for `isStopping`, so the progress is that of its stop.
    @Override
    public Progress progress(ClusterView view) {
        return ResourceSettings.find(view.document(), vm).isPresent()
                ? new StopResource(vm).progress(view)
                : new Progress.Done(
                        "%s is no longer in the cluster. Its disks and its definition are kept."
                                .formatted(vm));
    }

    @Override
    public String command() {
        return "systole remove " + vm + (isStopping ? " --stop" : "");
    }

    /// Returns the advice to show after an error.
    public String remedy() {
        return "The removal is not complete. To complete it: " + command();
    }
}
