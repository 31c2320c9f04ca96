package io.systole.cli.vm;

import io.systole.cib.document.Element;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.ClusterReply;
import io.systole.control.edit.ResourceRelease;
import io.systole.control.execution.OperatedCluster;
import io.systole.control.request.Progress;
import io.systole.control.request.RemoveVm;
import java.util.ArrayList;

/// `systole remove`: takes a VM out of the cluster, and leaves it running unless `--stop` is given. Even with `--no-wait` it
/// returns only when the VM has left the cluster, because no daemon would finish the removal.
///
/// The removal has two steps, which [ResourceRelease] explains: the resource leaves the configuration, and then its history
/// is erased.
final class RemoveCommand extends ClusterCommand {
    private final Value<String> vm =
            options.positional(
                    "1", String.class, "VM", "The VM. Its disks and its definition are kept.");
    private final Flag stop =
            options.named("--stop").flag("Stop it first. What depends on it keeps running.");
    private final ChangeOptions change = new ChangeOptions(options);

    RemoveCommand(ClusterAccess access) {
        super(access);
        describe(
                "remove",
                "Take a VM out of the cluster, and leave it running.",
                ExitCodes.change("12:refused, or the VM does not stop"),
                "  systole remove web --plan",
                "  systole remove web --stop");
    }

    @Override
    public Integer call() throws InterruptedException {
        OperatedCluster cluster = connect();
        var vms = new ArrayList<>(cluster.snapshot().observe().configured().vms());
        String name = vm.given().orElseThrow();
        // An interrupted removal can be finished, although the VM is no longer configured.
        if (!vms.contains(name) && ResourceRelease.resources(cluster.document()).contains(name)) {
            if (stop.isGiven())
                err().println(
                                "Warning: %s has left the cluster already, so --stop has no effect."
                                        .formatted(name));
            vms.add(name);
        }
        var request = new RemoveVm(known("VM", name, vms), stop.isGiven());
        var execution = new RequestExecution(cluster, change, this);
        var eraser = new HistoryEraser(cluster, request.remedy());
        return execution.run(
                request,
                new RequestExecution.Steps() {
                    @Override
                    public void afterChange() throws InterruptedException {
                        // With --stop, the request has only told the cluster to stop the VM. Wait
                        // for the stop, and then take the VM out of the configuration.
                        eraser.update(_ -> {
                            if (!isStillConfigured(request, cluster))
                                return ClusterReply.accepted();
                            awaitStop(execution, request, cluster);
                            Element document = cluster.document();
                            return cluster.change(document, ResourceRelease.begin(document, name));
                        });
                        // The second step erases the history.
                        eraser.endRelease();
                        // With --no-wait nothing follows the progress, so report the end here.
                        if (change.noWait.isGiven()
                                && request.progress(cluster.view())
                                        instanceof Progress.Done(var sentence))
                            execution.print(sentence);
                    }
                });
    }

    /// Whether the VM is in the configuration. Its absence is the only objection that the request can have.
    private static boolean isStillConfigured(RemoveVm request, OperatedCluster cluster) {
        return request.objection(cluster.document()).isEmpty();
    }

    /// Waits until the VM has stopped. While the VM is configured, the request's progress is that of the stop.
    private void awaitStop(RequestExecution execution, RemoveVm request, OperatedCluster cluster)
            throws InterruptedException {
        Progress progress =
                execution.watcher().until(request::progress, change.deadline(cluster.now()));
        if (progress instanceof Progress.Blocked(var sentence))
            throw new Failure(ExitCodes.BLOCKED, sentence + "\n" + request.remedy());
        if (progress instanceof Progress.UnderWay)
            throw new Failure(Failure.TIMEOUT, "Timed out. " + request.remedy());
    }
}
