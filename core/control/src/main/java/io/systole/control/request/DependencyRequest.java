package io.systole.control.request;

import java.util.List;

/// A request that changes the constraints between resources.
public non-sealed interface DependencyRequest extends Request {
    /// The resources that the operator has named.
    List<String> resources();
}
