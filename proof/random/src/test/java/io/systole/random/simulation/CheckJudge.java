package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HistoryEntry;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// No option erases what a check has found: a VM whose service is down stays reported until it is restarted or cleaned up.
final class CheckJudge {

    private final SimulatedCluster cluster;
    private final Consumer<String> broken;

    /// The VMs whose failed check the CIB has shown, with the number of their starts by then.
    private final Map<String, Integer> found = new HashMap<>();

    private final Set<String> seen = new HashSet<>();

    /// The versions of a CIB share their unchanged elements, which are read only once.
    private final Set<Element> visited = new HashSet<>();

    private boolean isWatching;

    CheckJudge(SimulatedCluster cluster, Consumer<String> broken) {
        this.cluster = cluster;
        this.broken = broken;
    }

    void watch() {
        if (isWatching) return;
        isWatching = true;
        cluster.services().keepNotes();
        cluster.watch(this::notice);
    }

    private void notice(Element element) {
        if (!visited.add(element)) return;
        for (Element child : element.children()) {
            if (!child.children().isEmpty()) notice(child);
            if (element.is("lrm_resource") && isFailedCheck(child))
                notice(element.id(), child.attribute("transition-key", ""));
            if (element.is("lrm_resource") && isChangeCheck(child) && visited.add(child))
                forgetUnnoted(element.id()::equals);
            if (element.is("primitive"))
                child.children("nvpair")
                        .filter(it -> it.attribute("name", "").equals("systole-unhealthy"))
                        .forEach(it -> notice(element.id(), it.attribute("value", "")));
        }
    }

    private static boolean isFailedCheck(Element entry) {
        return entry.attribute("transition-key", "").matches("1020\\d{6}:.*")
                && entry.attribute("rc-code", "").equals("1");
    }

    /// The probe after a parameter has changed replaces the record of a failed check.
    private static boolean isChangeCheck(Element entry) {
        return new HistoryEntry(entry.attributes()).note()
                        instanceof AnnotatedStepNumber.Note.ChangeCheck(var question)
                && question > 0;
    }

    private void notice(String vm, String evidence) {
        if (seen.add(vm + evidence) && !cluster.services().isUp(vm)) found.put(vm, starts(vm));
    }

    private int starts(String vm) {
        return cluster.running().counters(vm, cluster.now()).starts();
    }

    /// Even a start that fails ends the report, which was about the former guest.
    void called(AgentCall call) {
        if (call.is(Task.START) && cluster.running().hosts(call.resource()).isEmpty())
            found.remove(call.resource());
    }

    void dismissed(String vm) {
        found.remove(vm);
    }

    void historyLost(NodeName host) {
        forgetUnnoted(vm -> cluster.running().runs(vm, host));
    }

    /// Until `systoled` has written its note, only the host's history has the failure. `docs/reference/vms.md` names this limit.
    private void forgetUnnoted(Predicate<String> isErased) {
        var noted =
                FailedCheckNotes.noted(cluster.document()).stream()
                        .map(FailedCheck::resource)
                        .toList();
        found.keySet().removeIf(vm -> isErased.test(vm) && !noted.contains(vm));
    }

    void atRest() {
        if (!isWatching) return;
        var observed =
                new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY).observe();
        List<String> reported =
                observed.failedChecks().stream().map(FailedCheck::resource).toList();
        found.entrySet().removeIf(it -> it.getValue() != starts(it.getKey()));
        for (var vm : observed.primitives())
            if (found.containsKey(vm.id()) && !vm.nodes().isEmpty() && !reported.contains(vm.id()))
                broken.accept("the failed check of %s is no longer reported".formatted(vm.id()));
    }
}
