package io.systole.control.request.change;

import java.util.List;

/// A request that adds VMs to the cluster, changes their definitions or removes them.
public sealed interface VmRequest extends Request
        permits AddVms, EditVm, SyncDefinitions, RemoveVm {
    /// Returns the resources that the operator has named.
    List<String> resources();

    @Override
    default String continuationMessage() {
        return "`systole status` shows the result.";
    }
}
