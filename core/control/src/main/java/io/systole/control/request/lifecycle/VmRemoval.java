package io.systole.control.request.lifecycle;

import io.systole.cib.document.Element;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.RemoveVm;
import io.systole.control.request.execution.OperatedCluster;
import java.time.Instant;
import java.util.function.Function;

/// The steps of `systole remove` that follow its request: the resource leaves the configuration, and then its history is
/// erased. [ResourceRelease] explains why.
public record VmRemoval(OperatedCluster cluster, RemoveVm request) {
    public interface Watcher {
        /// Waits until the goal is no longer under way, or the deadline has passed.
        Progress until(Function<ClusterView, Progress> goal, Instant deadline)
                throws InterruptedException;
    }

    /// @param deadline for the stop of the VM
    public void complete(Watcher watcher, Instant deadline) throws InterruptedException {
        var eraser = new HistoryEraser(cluster, request.remedy());
        // With --stop, the request has only told the cluster to stop the VM.
        eraser.update(basis -> {
            if (request.objection(basis).isPresent()) return ClusterReply.accepted();
            Progress progress = watcher.until(request::progress, deadline);
            if (progress instanceof Progress.Blocked(var sentence))
                throw new VmFailure(VmFailure.Kind.BLOCKED, sentence + "\n" + request.remedy());
            if (progress instanceof Progress.UnderWay)
                throw new VmFailure(VmFailure.Kind.TIMEOUT, "Timed out. " + request.remedy());
            Element document = cluster.document();
            return cluster.change(document, ResourceRelease.begin(document, request.vm()));
        });
        eraser.endRelease();
    }
}
