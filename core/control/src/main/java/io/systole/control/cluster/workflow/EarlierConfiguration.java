package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.hostfact.StartBans;
import io.systole.scheduler.facts.storage.StorageUse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Restores an earlier configuration, for `systole config rollback`. Requests under way don't count as configuration: present
/// drains, maintenance runs, removals and exchanges of the scheduler continue, and past ones don't begin again. The notes about
/// failed service checks and about definitions also stay as they are now.
public final class EarlierConfiguration {
    /// The node attributes of drains, maintenance runs, shutdowns, forced migrations and platforms, which keep their present values.
    private static final List<String> UNDER_WAY =
            List.of(
                    "standby",
                    "systole-drain",
                    "systole-cancelled",
                    "systole-forced",
                    "systole-reason",
                    "systole-run",
                    IncompatibleHosts.SAVED_PLATFORM,
                    ClusterShutdown.ATTRIBUTE);

    /// The meta-attributes that describe a VM's definition or its running guest, beside its [DefinitionNotes].
    private static final List<String> VM_NOTES =
            List.of(
                    "systole-edited",
                    "definition-edited",
                    "disks-followed",
                    StorageUse.NOTE,
                    StartBans.DISK_HOST,
                    HardStop.ATTRIBUTE,
                    CutOffNote.ATTRIBUTE,
                    CutOffNote.NETWORK_LOST,
                    AutomaticRestarts.ATTRIBUTE,
                    IncompatibleHosts.ATTRIBUTE,
                    IncompatibleHosts.UNUSED_FEATURES);

    private static final String EXCHANGE = "systole-exchange";

    private EarlierConfiguration() {}

    /// Returns the present CIB with the configuration of `earlier`.
    public static Element restored(Element present, Element earlier) {
        Element changed =
                TreeEdit.existingChild(
                        present,
                        child -> child.is("configuration"),
                        now -> earlier.child("configuration").orElse(now));
        // `earlier` may contain the expiring rules of a move or a restart that was under way then.
        // They are removed, so that the request does not begin again.
        for (String resource : TemporaryRule.resources(changed))
            changed = TemporaryRule.removed(changed, resource);
        for (String resource : Restart.resources(changed)) changed = Restart.end(changed, resource);
        changed = RestartInPlace.withoutAny(changed);
        for (FailedCheck old : FailedCheckNotes.noted(changed))
            changed = FailedCheckNotes.without(changed, old.resource());
        for (FailedCheck now : FailedCheckNotes.noted(present))
            changed = FailedCheckNotes.with(changed, now);
        changed = withPresentDefinitions(changed, present);
        changed = withPresentRemovals(changed, present);
        // During an exchange, maintenance mode is not the administrator's setting.
        if (Stream.of(present, changed).anyMatch(it -> CibValues.option(it, EXCHANGE).isPresent()))
            for (String name : List.of(EXCHANGE, "maintenance-mode"))
                changed = withPresentOption(changed, present, name);
        for (NodeName host : CibValues.hosts(changed).keySet())
            for (String name : UNDER_WAY)
                changed = withPresentAttribute(changed, present, host, name);
        return changed;
    }

    /// The definition files are not restored, so the notes about them stay true.
    private static Element withPresentDefinitions(Element restored, Element present) {
        Element changed = withPresentOption(restored, present, "systole-synced");
        var noted = new LinkedHashSet<>(DefinitionNotes.all(changed).keySet());
        noted.addAll(DefinitionNotes.all(present).keySet());
        Stream.of(changed, present)
                .flatMap(ResourceSettings::all)
                .filter(vm ->
                        VM_NOTES.stream()
                                .anyMatch(name -> ResourceSettings.value(vm, name).isPresent()))
                .forEach(vm -> noted.add(vm.id()));
        noted.retainAll(ResourceSettings.ids(present));
        for (String vm : noted) {
            changed = DefinitionNotes.of(present, vm).in(changed, vm);
            for (String name : VM_NOTES) changed = withPresentSetting(changed, present, vm, name);
        }
        return changed;
    }

    /// Replaces the removals that were under way in the earlier configuration by the present ones. A removal
    /// ([ResourceRelease]) has deleted its resource from the configuration, and lasts until the histories are erased. It
    /// ends if the rollback brings its resource back.
    private static Element withPresentRemovals(Element restored, Element present) {
        List<String> past = ResourceRelease.resources(restored);
        var open = new ArrayList<>(ResourceRelease.resources(present));
        open.removeAll(ResourceSettings.ids(restored));
        if (open.equals(past)) return restored;
        Element changed = past.isEmpty() ? restored : ResourceRelease.end(restored);
        for (String resource : open) changed = ResourceRelease.begin(changed, resource);
        return changed;
    }

    private static Element withPresentOption(Element changed, Element present, String name) {
        Optional<String> now = CibValues.option(present, name);
        if (now.equals(CibValues.option(changed, name))) return changed;
        Element without = CibValues.withoutOption(changed, name);
        return now.map(value -> CibValues.withOption(without, name, value)).orElse(without);
    }

    private static Element withPresentSetting(
            Element changed, Element present, String vm, String name) {
        Optional<String> now = ResourceSettings.value(present, vm, name);
        if (now.equals(ResourceSettings.value(changed, vm, name))) return changed;
        return now.map(value -> ResourceSettings.with(changed, vm, name, value))
                .orElseGet(() -> ResourceSettings.without(changed, vm, name));
    }

    /// Returns `changed` with the host's attribute as it is in `present`.
    private static Element withPresentAttribute(
            Element changed, Element present, NodeName host, String name) {
        Optional<String> now = CibValues.attribute(present, host, name);
        if (now.equals(CibValues.attribute(changed, host, name))) return changed;
        return now.map(value -> CibValues.withAttribute(changed, host, name, value))
                .orElseGet(() -> CibValues.withoutAttribute(changed, host, name));
    }
}
