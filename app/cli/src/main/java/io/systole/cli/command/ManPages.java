package io.systole.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// `systole __man DIRECTORY`: generates the manual pages from the definitions that `--help` uses. The package build runs it.
public final class ManPages extends Command {
    private final Options.Value<Path> directory =
            options.positional("1", Path.class, "DIRECTORY", "Where to write them.");

    public ManPages() {
        options.addTo(command().name("__man"));
    }

    @Override
    public Integer call() {
        write(command().commandLine().getParent(), directory.given().orElseThrow());
        return CommandLine.ExitCode.OK;
    }

    private static void write(CommandLine line, Path directory) {
        CommandSpec spec = line.getCommandSpec();
        if (spec.name().startsWith("__") || spec.name().equals("help")) return;
        String name = spec.qualifiedName("-");
        try {
            Files.writeString(directory.resolve(name + ".1"), page(line, name));
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
        line.getSubcommands().values().forEach(below -> write(below, directory));
    }

    private static String page(CommandLine line, String name) {
        CommandSpec spec = line.getCommandSpec();
        var usage = spec.usageMessage();
        var help = new Help(spec, Help.Ansi.OFF);
        String purpose = usage.header().length > 0 ? help.header() : help.description();
        var page =
                new StringBuilder(
                        ".TH \"%s\" 1 \"\" \"Systole\"\n".formatted(name.toUpperCase(Locale.ROOT)));
        section(page, "NAME", name + " - " + purpose.strip().replaceFirst("\\.$", ""));
        section(page, "SYNOPSIS", help.synopsis(0).strip().replaceAll("\\s+", " "));
        if (usage.header().length > 0 && usage.description().length > 0)
            section(page, "DESCRIPTION", help.description().strip());
        page.append(".SH OPTIONS\n");
        spec.positionalParameters().forEach(it -> entry(page, it.paramLabel(), it));
        for (OptionSpec option : spec.options())
            entry(
                    page,
                    String.join(", ", option.names())
                            + (option.arity().max() > 0 ? " " + option.paramLabel() : ""),
                    option);
        if (!line.getSubcommands().isEmpty()) page.append(".SH COMMANDS\n");
        line.getSubcommands()
                .forEach((below, it) -> {
                    String header = new Help(it.getCommandSpec(), Help.Ansi.OFF).header();
                    if (!below.startsWith("__")) entry(page, below, header);
                });
        if (!usage.exitCodeList().isEmpty()) page.append(".SH EXIT STATUS\n");
        for (Map.Entry<String, String> code : usage.exitCodeList().entrySet())
            entry(page, code.getKey().strip(), code.getValue());
        if (usage.footer().length > 0)
            page.append(".SH EXAMPLES\n.nf\n")
                    .append(escaped(String.join("\n", usage.footer())))
                    .append("\n.fi\n");
        return page.toString();
    }

    private static void section(StringBuilder page, String title, String text) {
        page.append(".SH ").append(title).append('\n').append(escaped(text)).append('\n');
    }

    private static void entry(StringBuilder page, String label, ArgSpec argument) {
        entry(page, label, String.join(" ", argument.description()));
    }

    private static void entry(StringBuilder page, String label, String text) {
        page.append(".TP\n.B ").append(escaped(label)).append('\n');
        page.append(escaped(text.strip())).append('\n');
    }

    /// Escapes text for roff. No line may begin with a character that starts a roff command.
    private static String escaped(String text) {
        return Arrays.stream(text.replace("\\", "\\e").replace("-", "\\-").split("\n"))
                .map(line -> line.startsWith(".") || line.startsWith("'") ? "\\&" + line : line)
                .collect(Collectors.joining("\n"));
    }
}
