package io.systole.pacemaker.tools;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs programs of this host. Tests answer in their place.
@FunctionalInterface
public interface Programs {
    /// How a program ended, and what it wrote.
    record Result(int exitCode, String output, String errors) {}

    /// Runs a program to its end.
    ///
    /// @param limit after which it is ended
    /// @throws ToolException if it isn't installed or takes too long; how it ends is for the caller to judge
    Result run(Duration limit, List<String> command) throws ToolException;

    /// Returns the values of a node attribute by host, if they can be had without a program.
    default Optional<Map<String, String>> nodeAttribute(String name) {
        return Optional.empty();
    }

    static Programs ofThisHost() {
        return new ProgramsOfThisHost();
    }
}
