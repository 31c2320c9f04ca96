package io.systole.control.migration;

import io.systole.control.report.MigrationProblem;
import io.systole.control.report.MissedCheck;
import io.systole.control.report.VmFinding;
import io.systole.model.NodeName;
import java.util.Optional;

/// One line of what a host reports about a VM.
public sealed interface CheckResult {
    String resource();

    /// @param checksum of the definition without comments and white space
    record Defined(String resource, String checksum, String domain) implements CheckResult {}

    /// Something is wrong on the host that reports it.
    record Lacks(String resource, MigrationProblem.Kind kind, String subject)
            implements CheckResult {}

    /// The host starts the VM when it boots, because of this file.
    record Autostarts(String resource, String file) implements CheckResult {}

    record Found(String resource, VmFinding.Kind kind, String subject) implements CheckResult {}

    record Unreachable(String resource, NodeName target, String error) implements CheckResult {}

    /// The host could not make a check.
    ///
    /// @param resource [#ALL] if it may concern any VM
    /// @param target   of a connection
    record Unchecked(
            String resource, MissedCheck.Reason reason, Optional<NodeName> target, String detail)
            implements CheckResult {
        public static final String ALL = "*";

        public static Unchecked of(String resource, MissedCheck.Reason reason, String detail) {
            return new Unchecked(resource, reason, Optional.empty(), detail);
        }
    }
}
