package io.systole.control.guest.migration;

import java.util.List;

/// The latest migration precheck results of an online host, and how current they are.
public sealed interface HostPrecheckStatus {
    /// Returns the latest results.
    List<PrecheckResult> results();

    record Current(List<PrecheckResult> results) implements HostPrecheckStatus {}

    /// New prechecks were requested, and the host has not answered yet.
    record Late(List<PrecheckResult> results) implements HostPrecheckStatus {}

    /// The request for new prechecks could not be sent.
    record NotAsked(List<PrecheckResult> results, String error) implements HostPrecheckStatus {}

    /// The host's `systoled` has ended so recently that it may only be restarting.
    record Restarting(List<PrecheckResult> results) implements HostPrecheckStatus {}

    /// The host's `systoled` has ended, and has not come back. The results are its last ones.
    record Ended(List<PrecheckResult> results) implements HostPrecheckStatus {}

    /// There is no report, or it is too old.
    record Missing() implements HostPrecheckStatus {
        @Override
        public List<PrecheckResult> results() {
            return List.of();
        }
    }
}
