package io.systole.pacemaker.tools;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs external programs on this host. Tests replace it with canned results.
@FunctionalInterface
public interface Programs {
    /// The exit code, standard output and standard error of a program.
    record Result(int exitCode, String output, String errors) {}

    /// Runs a program to its end.
    ///
    /// @param timeout the time after which it is killed
    /// @throws ToolException if it isn't installed or times out, but not because of its exit code
    Result run(Duration timeout, List<String> command) throws ToolException;

    /// Like [#run], for a timeout that only guards against a hang: it grows with the [HostSlowness].
    default Result runPatiently(Duration timeout, List<String> command) throws ToolException {
        return run(timeout, command);
    }

    /// Returns the values of a node attribute by host, if they can be had without a program.
    default Optional<Map<String, String>> nodeAttribute(String name) {
        return Optional.empty();
    }

    static Programs ofThisHost() {
        return new LocalPrograms();
    }
}
