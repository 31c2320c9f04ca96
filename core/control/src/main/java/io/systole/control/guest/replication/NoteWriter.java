package io.systole.control.guest.replication;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.CibStore;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.facts.CopyReport;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Writes notes about VMs into the CIB, for the tasks of a host's `systoled`.
public final class NoteWriter {

    private final NodeName host;
    private final CibStore cluster;

    public NoteWriter(NodeName host, CibStore cluster) {
        this.host = host;
        this.cluster = cluster;
    }

    /// Returns whether this host is online. While it is still joining, its CIB may be old.
    boolean isOnline(Element document) {
        return CibValues.isOnline(document, host);
    }

    List<NodeName> others() {
        return CibValues.hosts(cluster.document()).keySet().stream()
                .filter(it -> !it.equals(host))
                .toList();
    }

    /// Returns the other hosts that are online.
    List<NodeName> peers() {
        return others().stream().filter(it -> CibValues.isOnline(cluster.document(), it)).toList();
    }

    /// Records the reports in the CIB. A report counts only for the version with which the copy was compared.
    ///
    /// @param outdated by VM, the disks to note in the same change. That keeps the VM from starting until its definition is corrected
    void recordCopies(
            List<CopyReport> reports,
            Map<String, DefinitionVersion> compared,
            Map<String, List<OutdatedDisk>> outdated)
            throws IOException {
        if (reports.isEmpty()) return;
        change(document -> {
            var all = DefinitionNotes.all(document);
            List<NodeName> others = others();
            Element changed = document;
            for (CopyReport report : reports) {
                DefinitionNotes present = all.getOrDefault(report.vm(), DefinitionNotes.NONE);
                DefinitionNotes wanted =
                        report.appliedTo(present, host, others)
                                .withFurtherOutdatedDisks(
                                        outdated.getOrDefault(report.vm(), List.of()));
                if (!wanted.equals(present)
                        && present.version().equals(Optional.ofNullable(compared.get(report.vm()))))
                    changed = wanted.in(changed, report.vm());
            }
            return changed;
        });
    }

    /// Changes the CIB. A refused change is tried again if another writer has changed the configuration meanwhile.
    ///
    /// @param change returns its argument if nothing is to be changed
    public void change(UnaryOperator<Element> change) throws IOException {
        Optional<String> refusal =
                cluster.update(
                                document -> {
                                    Element changed = change.apply(document);
                                    if (changed == document) return ClusterReply.accepted();
                                    // Write only with quorum: after a network split, the
                                    // configuration with the most
                                    // changes replaces the other.
                                    if (!LenientParser.isTrue(document.attribute("have-quorum", ""))
                                            && !CibValues.option(document, "no-quorum-policy")
                                                    .equals(Optional.of("ignore")))
                                        return new ClusterReply.Refused(
                                                "the cluster has no quorum");
                                    return cluster.change(document, changed);
                                })
                        .refusal();
        if (refusal.isPresent()) throw new IOException(refusal.get());
    }
}
