package io.systole.control.guest.migration;

import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.VmFinding;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// One result of a host's migration prechecks for a VM, which is one line of the host's report.
public sealed interface PrecheckResult {
    String resource();

    /// The host has the VM's definition, which names this domain.
    ///
    /// @param checksum of the definition without comments and white space
    record Defined(String resource, String checksum, String domain) implements PrecheckResult {}

    /// The host lacks something that the VM needs, such as the file or bridge `subject`.
    record Lacks(String resource, MigrationProblem.Kind kind, String subject)
            implements PrecheckResult {}

    /// The host starts the VM when it boots, because of this file.
    record Autostarts(String resource, String file) implements PrecheckResult {}

    /// The host has found a risk in the VM's definition, storage or state. It becomes a [VmFinding].
    record Found(String resource, VmFinding.Kind kind, String subject) implements PrecheckResult {}

    /// The host can't open the connection by which the VM would migrate to `target`.
    record Unreachable(String resource, NodeName target, String error) implements PrecheckResult {}

    /// The latest successful migration of the VM, between any hosts. All hosts report it, so that it outlasts their reboots.
    record Migrated(String resource, Instant at, Duration took) implements PrecheckResult {}

    /// The host could not run a precheck.
    ///
    /// @param resource [#ALL] if it may concern any VM
    /// @param target   the other host, if a connection was to be tested
    record Unchecked(
            String resource, MissedPrecheck.Reason reason, Optional<NodeName> target, String detail)
            implements PrecheckResult {
        public static final String ALL = "*";

        public static Unchecked of(String resource, MissedPrecheck.Reason reason, String detail) {
            return new Unchecked(resource, reason, Optional.empty(), detail);
        }
    }
}
