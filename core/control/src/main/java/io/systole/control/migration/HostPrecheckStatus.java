package io.systole.control.migration;

import java.util.List;

/// What is known of the checks of an online host.
public sealed interface HostPrecheckStatus {
    /// The latest ones.
    List<PrecheckResult> results();

    record Current(List<PrecheckResult> results) implements HostPrecheckStatus {}

    /// It was asked to check again, and has not answered yet.
    record Late(List<PrecheckResult> results) implements HostPrecheckStatus {}

    /// The request to check again could not be sent.
    record NotAsked(List<PrecheckResult> results, String error) implements HostPrecheckStatus {}

    /// Its `systoled` has ended so recently that this may be a restart.
    record Restarting(List<PrecheckResult> results) implements HostPrecheckStatus {}

    record Ended(List<PrecheckResult> results) implements HostPrecheckStatus {}

    /// There is no report, or it is too old.
    record Missing() implements HostPrecheckStatus {
        @Override
        public List<PrecheckResult> results() {
            return List.of();
        }
    }
}
