package io.systole.control.guest.facts;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.hostfact.StartBans;
import io.systole.scheduler.facts.storage.StorageUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Notes in the CIB which storage the definition of a VM names, if its constraints don't say so. A cluster with all constraints gets no note.
public final class StorageNotes {
    private StorageNotes() {}

    /// Returns the CIB with current notes for the VMs of one host; its own document if they are current.
    ///
    /// @param results of that host's prechecks
    public static Element updated(
            Snapshot cluster, NodeName host, List<PrecheckResult> results, Set<String> running) {
        var untied = new HashMap<String, Set<String>>();
        for (PrecheckResult it : results)
            if (it instanceof PrecheckResult.Defined && running.contains(it.resource()))
                untied.put(it.resource(), new TreeSet<>());
        for (PrecheckResult result : results)
            if (result instanceof PrecheckResult.Found it
                    && it.kind() == VmFinding.Kind.STORAGE_NOT_ORDERED
                    && untied.containsKey(it.resource()))
                untied.get(it.resource()).add(it.subject());
        Element document = cluster.document();
        Element changed = document;
        for (Element vm : ResourceSettings.all(document).toList()) {
            Set<String> wanted = untied.get(vm.id());
            if (wanted == null) continue;
            Set<String> noted = noted(vm);
            // A guest that runs where the resource does not has its files from elsewhere.
            wanted.removeIf(
                    it -> !noted.contains(it) && !ActiveOnHost.hosts(document, it).contains(host));
            if (!wanted.equals(noted)
                    && ActiveOnHost.hosts(document, vm.id()).equals(List.of(host)))
                changed = with(changed, vm.id(), wanted);
        }
        return changed != document
                        && cluster.policy() == Policy.CONTINUITY
                        && new UnfinishedMigrations(cluster).endangers(changed).isEmpty()
                ? changed
                : document;
    }

    /// Returns the CIB in which this host is noted for the VMs that run here, and whose migrations copy their disks.
    public static Element withDiskHosts(Snapshot cluster, NodeName host, Set<String> running) {
        Element document = cluster.document();
        Element changed = document;
        // Most clusters need no evaluation of parameters.
        if (CibValues.entries(document, "resources")
                .flatMap(Element::selfAndDescendants)
                .noneMatch(it ->
                        StartBans.copiesDisks(
                                Map.of(it.attribute("name", ""), it.attribute("value", "")))))
            return document;
        for (String vm : new TreeSet<>(running))
            if (StartBans.copiesDisks(cluster.observe().parameters(vm, host))
                    && !ResourceSettings.value(document, vm, StartBans.DISK_HOST)
                            .equals(Optional.of(host.value()))
                    && ActiveOnHost.hosts(document, vm).equals(List.of(host)))
                changed = ResourceSettings.with(changed, vm, StartBans.DISK_HOST, host.value());
        return changed != document && new UnfinishedMigrations(cluster).endangers(changed).isEmpty()
                ? changed
                : document;
    }

    /// Returns the CIB as if all these findings were noted; `document` itself if they are.
    public static Element withFindings(Element document, List<VmFinding> findings) {
        Element changed = document;
        for (VmFinding it : findings) {
            if (it.kind() != VmFinding.Kind.STORAGE_NOT_ORDERED) continue;
            Set<String> noted =
                    ResourceSettings.find(changed, it.resource())
                            .map(StorageNotes::noted)
                            .orElse(null);
            if (noted != null && noted.add(it.subject()))
                changed = with(changed, it.resource(), noted);
        }
        return changed;
    }

    /// Returns the CIB in which the VM's note names no other storage than this.
    public static Element limitedTo(Element document, String vm, List<String> storage) {
        Set<String> noted =
                ResourceSettings.find(document, vm)
                        .map(StorageNotes::noted)
                        .orElseGet(TreeSet::new);
        return noted.retainAll(storage) ? with(document, vm, noted) : document;
    }

    private static Set<String> noted(Element vm) {
        return new TreeSet<>(
                ResourceSettings.value(vm, StorageUse.NOTE)
                        .map(it -> List.of(it.split(" ")))
                        .orElse(List.of()));
    }

    private static Element with(Element document, String vm, Set<String> storage) {
        return storage.isEmpty()
                ? ResourceSettings.without(document, vm, StorageUse.NOTE)
                : ResourceSettings.with(document, vm, StorageUse.NOTE, String.join(" ", storage));
    }
}
