package io.systole.control.request;

import java.util.List;

/// A request that adds VMs to the cluster or removes them.
public non-sealed interface VmRequest extends Request {
    /// The resources that the operator has named.
    List<String> resources();
}
