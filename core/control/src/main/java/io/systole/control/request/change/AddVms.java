package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.vm.NewVm;
import io.systole.control.guest.vm.VmResources;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.ParameterDigest;
import io.systole.model.Policy;
import io.systole.scheduler.placement.observe.Observation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The request of `systole add`, which creates the resources of VMs. The cluster probes each host before it starts anything, and
/// so adopts a guest where it runs.
///
/// @param resources the ids of `vms`, and of the requested VMs that an earlier command has already added
/// @param isStopped whether the guests that don't run yet stay stopped
/// @param remarks   what happens to the files, as sentences
public record AddVms(
        List<String> resources, List<NewVm> vms, boolean isStopped, List<String> remarks)
        implements VmRequest {

    @Override
    public Element in(Element document, Instant now) {
        return in(new Snapshot(document, now, named -> named.orElse(Policy.PACEMAKER)));
    }

    /// Adds the resources, and a simulated probe result for each running guest, so that the plan shows what happens to that
    /// guest. The CIB's status section is never written to the cluster.
    @Override
    public Element in(Snapshot cluster) {
        var writer = new VmResources(cluster);
        Element changed = cluster.document();
        List<NewVm> missing = missing(changed);
        for (NewVm vm : missing) {
            changed = writer.adding(changed, vm);
            if (isStopped && vm.host().isEmpty()) changed = TargetRole.stopped(changed, vm.id());
        }
        Observation configured = cluster.with(changed).observe();
        for (NewVm vm : missing)
            if (vm.host().isPresent())
                changed = withProbe(changed, vm, configured.parameters(vm.id(), vm.host().get()));
        return changed;
    }

    /// Adds a history in which a probe has found the VM running on its host. The digest matches the parameters, so that the
    /// scheduler sees no change that would need a restart.
    private static Element withProbe(Element document, NewVm vm, Map<String, String> parameters) {
        String digest =
                ParameterDigest.of(
                        ParameterDigest.parametersAmong(parameters, /* recurring= */ false));
        // The transition key is a dummy, except for its third field: the expected exit code, 0.
        Element probe =
                Element.of(
                                "lrm_rsc_op",
                                "id",
                                vm.id() + "_last_0",
                                "operation",
                                "monitor",
                                "interval",
                                "0")
                        .with("transition-key", "1:1:0:00000000-0000-0000-0000-000000000000")
                        .with("call-id", "1")
                        .with("rc-code", "0")
                        .with("op-status", "0")
                        .with("op-digest", digest);
        Element history =
                Element.of("lrm_resource", "id", vm.id(), "class", "ocf", "provider", "heartbeat")
                        .with("type", vm.definition().kind().agent)
                        .adding(probe);
        Element host = CibValues.nodeState(document, vm.host().orElseThrow()).orElseThrow();
        Element probed =
                host.changingChild(
                        "lrm",
                        lrm ->
                                lrm.changingChild(
                                        "lrm_resources",
                                        all -> TreeEdit.childWithId(all, history, _ -> history)));
        return document.changingChild("status", it -> it.replacing(host, probed));
    }

    /// Returns the VMs that the CIB does not have yet.
    private List<NewVm> missing(Element document) {
        List<String> known = ResourceSettings.ids(document);
        return vms.stream().filter(it -> !known.contains(it.id())).toList();
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        var writer = new VmResources(plan.before());
        var notes = new ArrayList<String>();
        for (NewVm vm : vms) {
            vm.host()
                    .ifPresent(it ->
                            notes.add(
                                    "%s is adopted on %s, where it runs.".formatted(vm.id(), it)));
            notes.add(
                    "%s becomes a resource of ocf:heartbeat:%s with %s."
                            .formatted(
                                    vm.id(),
                                    vm.definition().kind().agent,
                                    writer.parameters(vm).entrySet().stream()
                                            .map(Object::toString)
                                            .collect(Collectors.joining(" "))));
            if (!vm.storage().isEmpty())
                notes.add(
                        "%s starts after %s, on the same host."
                                .formatted(vm.id(), NameList.and(vm.storage())));
            vm.storage().stream()
                    .filter(writer::isPromotable)
                    .forEach(it ->
                            notes.add("%s runs only where %s is promoted.".formatted(vm.id(), it)));
        }
        notes.addAll(remarks);
        return notes;
    }

    /// Refuses the request if the cluster would start a running guest a second time, or stop it.
    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        List<String> running =
                vms.stream().filter(it -> it.host().isPresent()).map(NewVm::id).toList();
        if (running.isEmpty()) return Optional.empty();
        if (!plan.before()
                .observe()
                .option("enable-startup-probes")
                .map(LenientParser::isTrue)
                .orElse(true))
            return RequestRefusal.of(
                    "With enable-startup-probes=false the cluster would not find %s, and start a second copy. Remove that option."
                            .formatted(NameList.and(running)));
        return plan.impact().outages().stream()
                .filter(it -> running.contains(it.resource()))
                .findFirst()
                .map(it ->
                        "%s can't be adopted: the cluster would stop it on %s. Remove the cause, or shut the guest down first."
                                .formatted(it.resource(), it.from()))
                .flatMap(RequestRefusal::of);
    }

    @Override
    public Element withReason(Element document, String reason) {
        Element changed = document;
        for (NewVm vm : vms) changed = ResourceSettings.withReason(changed, vm.id(), reason);
        return changed;
    }

    @Override
    public Optional<String> objection(Element document) {
        return missing(document).isEmpty()
                ? Optional.of(
                        "The cluster has %s already. `systole edit` changes a definition."
                                .formatted(NameList.and(resources)))
                : Optional.empty();
    }

    @Override
    public Progress progress(ClusterView view) {
        var sentences = new ArrayList<String>();
        for (String vm : resources) {
            boolean staysStopped =
                    TargetRole.isStopped(view.document(), vm)
                            && view.isSettled(vm)
                            && ActiveOnHost.hosts(view.document(), vm).isEmpty();
            Progress one =
                    staysStopped
                            ? new Progress.Done(
                                    "%1$s is stopped. To start it: systole start %1$s"
                                            .formatted(vm))
                            : StartResource.running(view, vm);
            if (!(one instanceof Progress.Done(var sentence))) return one;
            sentences.add(sentence);
        }
        return new Progress.Done(String.join("\n", sentences));
    }

    @Override
    public String command() {
        return "systole add " + String.join(" ", resources);
    }
}
