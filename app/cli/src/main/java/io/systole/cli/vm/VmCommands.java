package io.systole.cli.vm;

import io.systole.cli.access.ClusterAccess;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// The registry of the commands `add`, `edit`, `remove` and `setup`, by name.
public final class VmCommands {
    private VmCommands() {}

    public static Map<String, Supplier<CommandSpec>> all(ClusterAccess access) {
        var commands = new LinkedHashMap<String, Supplier<CommandSpec>>();
        commands.put("add", () -> new AddCommand(access).command());
        commands.put("edit", () -> new EditCommand(access, TextEditor.ofEnvironment()).command());
        commands.put("remove", () -> new RemoveCommand(access).command());
        commands.put("setup", () -> new SetupCommand(access).command());
        return commands;
    }
}
