package io.systole.random.simulation;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.facts.CopyReport.State;
import io.systole.control.guest.replication.DefinitionHelper;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// A root helper with a planted defect, which the [DefinitionJudge] must catch.
record PlantedHelper(DefinitionHelper helper, Defect defect) implements DefinitionHelper {
    enum Defect {
        /// A host that has missed a new version counts as having it.
        FORGETS_LACKING_HOSTS,
        /// Only snapshots are followed, not commits and pivots.
        SEES_ONLY_OVERLAYS,
        /// So it saves no TPM state, either.
        INSPECTS_NOTHING,
        FINDS_NO_OVERLAY,
        NEVER_FETCHES
    }

    @Override
    public String unit() {
        return helper.unit();
    }

    @Override
    public Inspection inspect(List<String> vms) throws IOException {
        Inspection found = helper.inspect(defect == Defect.INSPECTS_NOTHING ? List.of() : vms);
        if (defect != Defect.SEES_ONLY_OVERLAYS) return found;
        return new Inspection(
                found.reports().stream()
                        .filter(it ->
                                it.changes().stream()
                                        .noneMatch(
                                                change -> change.kind() == DeviceChange.Kind.IMAGE))
                        .toList(),
                found.findings());
    }

    @Override
    public Copies compare(Map<String, DefinitionVersion> versions) throws IOException {
        Copies found = helper.compare(versions);
        if (defect != Defect.FORGETS_LACKING_HOSTS) return found;
        // Otherwise the host would notice its old copy by itself, before any start.
        return new Copies(
                found.reports().stream().filter(it -> it.state() != State.OLDER).toList(),
                found.errors());
    }

    @Override
    public Copies fetch(Map<String, DefinitionVersion> versions, List<NodeName> sources)
            throws IOException {
        return helper.fetch(versions, defect == Defect.NEVER_FETCHES ? List.of() : sources);
    }

    @Override
    public List<OutdatedDisk> compareImages(
            String vm, DefinitionVersion current, List<NodeName> witnesses) throws IOException {
        return helper.compareImages(vm, current, witnesses);
    }

    @Override
    public NewerDisks findNewerImages(List<String> vms) throws IOException {
        NewerDisks found = helper.findNewerImages(vms);
        if (defect == Defect.FINDS_NO_OVERLAY) found.disks().replaceAll((_, _) -> List.of());
        return found;
    }

    @Override
    public NewVersion follow(
            String vm, DefinitionVersion current, List<String> devices, List<NodeName> peers)
            throws IOException {
        NewVersion written = helper.follow(vm, current, devices, peers);
        return defect == Defect.FORGETS_LACKING_HOSTS
                ? new NewVersion(written.version(), List.of())
                : written;
    }
}
