package io.systole.cli.command;

import io.systole.control.text.format.Display;
import io.systole.model.Tool;
import java.io.File;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// The options `--tool` and `--verbose` of commands that suggest fixes. Their values and the terminal's width make up a
/// [Display].
public record DisplayOptions(Options.Value<Tool> tool, BooleanSupplier isVerbose) {
    public static DisplayOptions of(Options options) {
        return new DisplayOptions(
                tool(options),
                options.named("--verbose").flag("Show all fixes, with the commands of all tools.")
                        ::isGiven);
    }

    public static Options.Value<Tool> tool(Options options) {
        return options.named("--tool")
                .word(
                        Tool.class,
                        List.of("pcs", "crmsh", "pacemaker"),
                        "pcs|crmsh|pacemaker",
                        "Show fixes as commands of this tool (default: the installed one).");
    }

    public Display display() {
        return new Display(
                Terminal.width().orElse(Display.DEFAULT_WIDTH),
                tool.given().orElseGet(DisplayOptions::installed),
                /* prefersSystole= */ tool.given().isEmpty(),
                isVerbose.getAsBoolean(),
                Optional.of(ZoneId.systemDefault()));
    }

    /// Returns the default display, for a command without these options.
    public static Display defaults() {
        return new Display(
                Terminal.width().orElse(Display.DEFAULT_WIDTH),
                Tool.PACEMAKER,
                /* prefersSystole= */ true,
                /* verbose= */ false,
                Optional.of(ZoneId.systemDefault()));
    }

    /// Returns the installed cluster tool; if there is none, `pcs` as the most common one.
    private static Tool installed() {
        if (isInstalled("pcs")) return Tool.PCS;
        if (isInstalled("crm")) return Tool.CRMSH;
        return isInstalled("crm_resource") ? Tool.PACEMAKER : Tool.PCS;
    }

    private static boolean isInstalled(String program) {
        return Stream.of((System.getenv().getOrDefault("PATH", "") + ":/usr/sbin").split(":"))
                .anyMatch(it -> new File(it, program).canExecute());
    }
}
