package io.systole.cli.status;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Layout;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.control.DomainTrouble;
import io.systole.control.Snapshot;
import io.systole.control.request.Reasons;
import io.systole.control.request.WhyReport;
import io.systole.control.text.HostStateText;
import io.systole.control.text.WhyText;
import io.systole.control.text.WrappedText;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/// `systole why`: explains the state of a VM or a host.
public final class WhyCommand extends ClusterCommand {
    private final Value<String> thing;
    private final Layout.Choice layout;
    private final DisplayOptions display;

    public WhyCommand(ClusterAccess access) {
        super(access);
        var options = new Options();
        thing = options.unnamed("1", String.class, "VM|HOST", "The VM or host.");
        layout = Layout.option(options);
        display = DisplayOptions.of(options);
        describe(
                options,
                "why",
                "Explain where a VM runs, or the state of a host.",
                ExitCodes.QUESTION,
                "  systole why web",
                "  systole why xen2");
    }

    @Override
    public Integer call() {
        var cluster = connect();
        Snapshot snapshot = cluster.snapshot();
        String name = thing.given().orElseThrow();
        var host = new NodeName(name);
        var troubles = cluster.cluster().domainTroubles();
        if (!layout.isData())
            DomainTrouble.about(name, troubles).forEach(it -> out().println(it.sentence()));
        if (snapshot.hosts().contains(host)) {
            out().print(
                            layout.tell(
                                    () ->
                                            List.of(
                                                    WhyReport.of(cluster.view(), host)
                                                            .with(troubles)),
                                    () ->
                                            new WrappedText(display.display())
                                                    .paragraph(
                                                            HostStateText.why(cluster.view(), host))
                                                    .toString()));
        } else {
            var known = new ArrayList<>(snapshot.resources());
            snapshot.hosts().forEach(it -> known.add(it.value()));
            known("VM or host", name, known);
            out().print(
                            layout.tell(
                                    () ->
                                            WhyReport.of(snapshot, name).stream()
                                                    .map(it -> it.with(troubles))
                                                    .toList(),
                                    () ->
                                            WhyText.tell(
                                                    Reasons.why(snapshot, name),
                                                    display.display())));
        }
        out().flush();
        return CommandLine.ExitCode.OK;
    }
}
