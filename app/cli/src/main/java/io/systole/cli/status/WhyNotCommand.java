package io.systole.cli.status;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.control.text.output.Query;

/// `systole why-not`: explains why a VM does not run on a host.
public final class WhyNotCommand extends ClusterCommand {
    private final Value<String> resource =
            options.positional(/* arity= */ "1", String.class, "VM", "The VM.");
    private final Value<String> host =
            options.positional(
                    /* arity= */ "1", String.class, "HOST", "The host on which it does not run.");
    private final OutputFormat.Choice layout = OutputFormat.option(options);
    private final DisplayOptions display = DisplayOptions.of(options);

    public WhyNotCommand(ClusterAccess access) {
        super(access);
        describe(
                "why-not",
                "Explain why a VM does not run on a host.",
                ExitCodes.QUERY,
                "  systole why-not web xen2");
    }

    @Override
    public Integer call() {
        return QueryOutput.print(
                this,
                new Query.WhyNot(resource.given().orElseThrow(), host.given().orElseThrow()),
                layout,
                display.display());
    }
}
