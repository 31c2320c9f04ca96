package io.systole.cli.live;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.LiveAccess;
import io.systole.cli.access.NamesCommand;
import io.systole.cli.access.RemoteAccess;
import io.systole.cli.dependency.DependCommand;
import io.systole.cli.dependency.SeparateCommand;
import io.systole.cli.fence.FenceCommand;
import io.systole.cli.history.ConfigCommand;
import io.systole.cli.history.HistoryCommand;
import io.systole.cli.maintenance.MaintenanceCommand;
import io.systole.cli.request.BalanceCommand;
import io.systole.cli.request.CheckCommand;
import io.systole.cli.request.CleanupCommand;
import io.systole.cli.request.DeclareCapacityCommand;
import io.systole.cli.request.DrainCommand;
import io.systole.cli.request.MigrateCommand;
import io.systole.cli.request.PinCommand;
import io.systole.cli.request.ResourceCommand;
import io.systole.cli.request.ShutdownCommand;
import io.systole.cli.request.UndrainCommand;
import io.systole.cli.request.WaitCommand;
import io.systole.cli.status.AcceptCommand;
import io.systole.cli.status.DoctorCommand;
import io.systole.cli.status.StatusCommand;
import io.systole.cli.status.WhyCommand;
import io.systole.cli.status.WhyNotCommand;
import io.systole.cli.vm.VmCommands;
import io.systole.pacemaker.tools.Programs;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// The registry of the commands that work on a running cluster, by name. `Main` and the prompt of `systole dev` use it.
public final class ClusterCommands {
    private ClusterCommands() {}

    public static Map<String, Supplier<CommandSpec>> all() {
        return all(
                RemoteAccess.ofEnvironment()
                        .orElseGet(() -> new LiveAccess(Programs.ofThisHost())));
    }

    /// Returns the hidden command `__names`, which the script of `systole completion` calls.
    public static CommandSpec names() {
        return new NamesCommand(new LiveAccess(Programs.ofThisHost())).command();
    }

    public static Map<String, Supplier<CommandSpec>> all(ClusterAccess access) {
        var commands = new LinkedHashMap<String, Supplier<CommandSpec>>();
        commands.put("status", () -> new StatusCommand(access).command());
        commands.put("doctor", () -> new DoctorCommand(access).command());
        commands.put("accept", () -> new AcceptCommand(access).command());
        commands.put("drain", () -> new DrainCommand(access).command());
        commands.put("undrain", () -> new UndrainCommand(access).command());
        commands.put("declare-capacity", () -> new DeclareCapacityCommand(access).command());
        commands.put("shutdown", () -> new ShutdownCommand(access).command());
        commands.put("balance", () -> new BalanceCommand(access).command());
        commands.put("migrate", () -> MigrateCommand.live(access).command());
        commands.put("cancel", () -> ResourceCommand.cancel(access).command());
        commands.put("relocate", () -> MigrateCommand.cold(access).command());
        commands.put("start", () -> ResourceCommand.start(access).command());
        commands.put("stop", () -> ResourceCommand.stop(access).command());
        commands.put("restart", () -> ResourceCommand.restart(access).command());
        commands.put("cleanup", () -> new CleanupCommand(access).command());
        commands.put("pin", () -> PinCommand.pin(access).command());
        commands.put("avoid", () -> PinCommand.avoid(access).command());
        commands.put("unpin", () -> ResourceCommand.unpin(access).command());
        commands.putAll(VmCommands.all(access));
        commands.put("check", () -> new CheckCommand(access).command());
        commands.put("depend", () -> new DependCommand(access).command());
        commands.put("separate", () -> new SeparateCommand(access).command());
        commands.put("wait", () -> new WaitCommand(access).command());
        commands.put("maintenance", () -> new MaintenanceCommand(access).command());
        commands.put("history", () -> new HistoryCommand(access).command());
        commands.put("config", () -> new ConfigCommand(access).command());
        commands.put("fence", () -> new FenceCommand(access).command());
        commands.put("why", () -> new WhyCommand(access).command());
        commands.put("why-not", () -> new WhyNotCommand(access).command());
        return commands;
    }
}
