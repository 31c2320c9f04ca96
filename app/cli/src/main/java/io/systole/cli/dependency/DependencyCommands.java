package io.systole.cli.dependency;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.request.WaitCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// The commands of this package, and `wait`, by name.
public final class DependencyCommands {
    private DependencyCommands() {}

    public static Map<String, Supplier<CommandSpec>> all(ClusterAccess access) {
        var commands = new LinkedHashMap<String, Supplier<CommandSpec>>();
        commands.put("depend", () -> new DependCommand(access).command());
        commands.put("separate", () -> new SeparateCommand(access).command());
        commands.put("wait", () -> new WaitCommand(access).command());
        return commands;
    }
}
