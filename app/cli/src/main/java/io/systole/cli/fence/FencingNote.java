package io.systole.cli.fence;

import io.systole.cib.document.Element;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.control.ClusterReply;
import io.systole.control.edit.Drain;
import io.systole.control.execution.OperatedCluster;
import io.systole.model.NodeName;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Records the operator's reason for a fencing in the CIB while the fencing lasts. Afterwards the reason remains only in the
/// journal.
final class FencingNote implements AutoCloseable {
    private final OperatedCluster cluster;
    private final NodeName host;
    private final boolean isNoted;

    /// @throws Failure if a reason is given, and can't be noted
    FencingNote(OperatedCluster cluster, NodeName host, Optional<String> reason) {
        this.cluster = cluster;
        this.host = host;
        isNoted = reason.isPresent();
        if (reason.isEmpty()) return;
        change(document -> Drain.withReason(document, host, reason.get()))
                .ifRefused(refusal -> {
                    throw new Failure(
                            ExitCodes.FAILED,
                            "The reason could not be noted, so nothing was done: " + refusal);
                });
    }

    /// Changes the CIB at once, because a fencing must not wait for running migrations.
    private ClusterReply change(UnaryOperator<Element> note) {
        Element document = cluster.document();
        return cluster.changeAtOnce(document, note.apply(document));
    }

    /// Removes the reason, unless the host is drained: a drain keeps its reason in the same node attribute.
    @Override
    public void close() {
        if (isNoted && !Drain.isOn(cluster.document(), host))
            change(document -> Drain.withoutReason(document, host));
    }
}
