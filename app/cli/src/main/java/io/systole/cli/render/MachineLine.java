package io.systole.cli.render;

import io.systole.control.status.PlacedResource;
import io.systole.control.status.PlacedResource.Migration;
import io.systole.control.status.PlacedResource.State;
import io.systole.model.NodeName;
import java.util.Optional;

/// What `StatusTable` shows of a virtual machine.
///
/// @param target where it migrates to
/// @param share  how much of the migration is done, in percent, if known
public record MachineLine(
        String name,
        Optional<NodeName> host,
        State state,
        Optional<NodeName> target,
        Optional<Integer> share,
        Optional<String> note) {

    public MachineLine(
            String name,
            Optional<NodeName> host,
            State state,
            Optional<NodeName> target,
            Optional<Integer> share) {
        this(name, host, state, target, share, Optional.empty());
    }

    static MachineLine of(PlacedResource machine) {
        return new MachineLine(
                machine.id(),
                machine.host(),
                machine.state(),
                machine.migration().map(Migration::to),
                machine.migration().flatMap(Migration::share).map(share -> (int) (share * 100)),
                machine.note());
    }
}
