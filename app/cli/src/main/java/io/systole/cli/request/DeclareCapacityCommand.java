package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.control.request.change.DeclareCapacity;

/// `systole declare-capacity`: turns the measured memory into declared capacities.
public final class DeclareCapacityCommand extends ClusterCommand {
    private final ChangeOptions change = new ChangeOptions(options);

    public DeclareCapacityCommand(ClusterAccess access) {
        super(access);
        describe(
                "declare-capacity",
                "Make the measured memory a strict limit.",
                ExitCodes.change(
                        "12:some memory is not known, or the VMs don't fit", "66:not used"),
                "  systole declare-capacity --plan");
    }

    @Override
    public Integer call() throws InterruptedException {
        return new RequestExecution(connect(), change, this).run(new DeclareCapacity());
    }
}
