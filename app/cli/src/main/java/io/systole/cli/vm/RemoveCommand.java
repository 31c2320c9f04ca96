package io.systole.cli.vm;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.RemoveVm;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.lifecycle.VmProcedure;
import io.systole.control.request.lifecycle.VmRemoval;
import java.util.ArrayList;

/// `systole remove`: takes a VM out of the cluster, and leaves it running unless `--stop` is given. Even with `--no-wait` it
/// returns only when the VM has left the cluster, because no daemon would finish the removal.
final class RemoveCommand extends VmCommand {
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
    int run() throws InterruptedException {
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
        var removal = new VmRemoval(cluster, request);
        VmProcedure.Step completion =
                () -> {
                    removal.complete(execution.watcher()::until, change.deadline(cluster.now()));
                    // With --no-wait nothing follows the progress, so report the end here.
                    if (change.noWait.isGiven()
                            && request.progress(cluster.view())
                                    instanceof Progress.Done(var sentence))
                        execution.print(sentence);
                };
        return execution.run(new VmProcedure(request, () -> {}, completion));
    }
}
