package io.systole.control.migration;

import io.systole.control.MigrationProblem;
import io.systole.model.NodeName;

/// One line of what a host reports about a VM.
public sealed interface CheckResult {
    String resource();

    /// @param checksum of the definition without comments and white space
    record Defined(String resource, String checksum, String domain) implements CheckResult {}

    /// Something is wrong on the host that reports it.
    record Lacks(String resource, MigrationProblem.Kind kind, String subject)
            implements CheckResult {}

    record Unreachable(String resource, NodeName target, String error) implements CheckResult {}
}
