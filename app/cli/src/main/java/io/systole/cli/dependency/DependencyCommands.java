package io.systole.cli.dependency;

import io.systole.cli.access.ClusterAccess;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// The commands of this package, by name.
public final class DependencyCommands {
    private DependencyCommands() {}

    public static Map<String, Supplier<CommandSpec>> all(ClusterAccess access) {
        return Map.of();
    }
}
