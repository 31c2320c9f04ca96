package io.systole.cli.status;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.control.text.output.Query;

/// `systole why`: explains the state of a VM or a host.
public final class WhyCommand extends ClusterCommand {
    private final Value<String> thing =
            options.positional("1", String.class, "VM|HOST", "The VM or host.");
    private final OutputFormat.Choice layout = OutputFormat.option(options);
    private final DisplayOptions display = DisplayOptions.of(options);

    public WhyCommand(ClusterAccess access) {
        super(access);
        describe(
                "why",
                "Explain where a VM runs, or the state of a host.",
                ExitCodes.QUERY,
                "  systole why web",
                "  systole why xen2");
    }

    @Override
    public Integer call() {
        return QueryOutput.print(
                this, new Query.Why(thing.given().orElseThrow()), layout, display.display());
    }
}
