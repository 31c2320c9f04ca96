package io.systole.control.migration;

import java.util.List;

/// What is known of the checks of an online host.
public sealed interface HostAnswer {
    /// The latest ones.
    List<CheckResult> results();

    record Current(List<CheckResult> results) implements HostAnswer {}

    /// It was asked to check again, and has not answered yet.
    record Late(List<CheckResult> results) implements HostAnswer {}

    /// The request to check again could not be sent.
    record NotAsked(List<CheckResult> results, String error) implements HostAnswer {}

    /// Its `systoled` has ended so recently that this may be a restart.
    record Restarting(List<CheckResult> results) implements HostAnswer {}

    record Ended(List<CheckResult> results) implements HostAnswer {}

    /// There is no report, or it is too old.
    record Missing() implements HostAnswer {
        @Override
        public List<CheckResult> results() {
            return List.of();
        }
    }
}
