package io.systole.control.request;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibDocument;
import io.systole.control.view.ClusterView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Records that the definitions of VMs are copied to the hosts that lack them or have others.
///
/// @param resources the VMs whose copies differ
/// @param remarks   what happens to the files, as sentences
public record SyncDefinitions(List<String> resources, List<String> remarks) implements VmRequest {
    @Override
    public Element in(Element document, Instant now) {
        return resources.isEmpty()
                ? document
                : CibDocument.withOption(
                        document, "systole-synced", Long.toString(now.getEpochSecond()));
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        return remarks;
    }

    @Override
    public Element because(Element document, String reason) {
        return resources.isEmpty()
                ? document
                : CibDocument.withOption(document, CibDocument.REASON, reason);
    }

    @Override
    public Optional<String> objection(Element document) {
        return resources.isEmpty()
                ? Optional.of(("Nothing has changed. " + String.join(" ", remarks)).strip())
                : Optional.empty();
    }

    @Override
    public Progress progress(ClusterView view) {
        return new Progress.Done("The copies are equal on all hosts that answer.");
    }

    @Override
    public String command() {
        return "systole edit --sync " + String.join(" ", resources);
    }
}
