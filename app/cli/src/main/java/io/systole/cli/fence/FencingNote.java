package io.systole.cli.fence;

import io.systole.cib.document.Element;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import java.util.Optional;

/// Records the operator's reason for a fencing in the CIB while the fencing lasts. Afterwards the reason remains only in the
/// journal.
final class FencingNote implements AutoCloseable {
    private final OperatedCluster cluster;
    private final NodeName host;
    private final Optional<String> reason;

    /// The reason of a drain, which is kept in the same node attribute.
    private Optional<String> former = Optional.empty();

    /// @throws Failure if a reason is given, and can't be noted
    FencingNote(OperatedCluster cluster, NodeName host, Optional<String> reason) {
        this.cluster = cluster;
        this.host = host;
        this.reason = reason;
        if (reason.isEmpty()) return;
        // A fencing must not wait for running migrations.
        cluster.changeAtOnce(
                        document -> {
                            former = noted(document);
                            return Drain.withReason(document, host, reason.get());
                        })
                .ifRefused(refusal -> {
                    throw new Failure(
                            ExitCodes.FAILED,
                            "The reason could not be noted, so nothing was done: " + refusal);
                });
    }

    private Optional<String> noted(Element document) {
        return CibValues.attribute(document, host, CibValues.REASON);
    }

    /// Restores the former reason, unless another request has changed the attribute meanwhile.
    @Override
    public void close() {
        if (reason.isEmpty()) return;
        cluster.changeAtOnce(document ->
                reason.equals(noted(document))
                        ? former.map(it -> Drain.withReason(document, host, it))
                                .orElseGet(() -> Drain.withoutReason(document, host))
                        : document);
    }
}
