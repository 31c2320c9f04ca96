package io.systole.cli.history;

import io.systole.cli.access.ClusterCommand;
import io.systole.cli.access.RemoteAccess;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.control.access.AccessRights;
import io.systole.control.history.PastDecisions;
import io.systole.control.report.PastFencing;
import io.systole.control.report.Reported;
import io.systole.control.secret.Disclosure;
import io.systole.http.client.LocalServer;
import io.systole.http.client.RemoteCluster;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalCopy;
import io.systole.pacemaker.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/// What all commands need to know that show the history: its format, and its source.
final class HistoryOptions {
    final OutputFormat.Choice layout;
    private final Value<Path> journal;
    private final Options.Flag secrets;

    HistoryOptions(Options options) {
        this(options, OutputFormat.option(options));
    }

    HistoryOptions(Options options, OutputFormat.Choice layout) {
        this.layout = layout;
        secrets =
                options.named("--show-secrets")
                        .flag("Show passwords and other secrets, in place of ******.");
        journal =
                options.named("--journal")
                        .value(
                                Path.class,
                                "FOLDER",
                                "Another host's history, copied from its "
                                        + Journal.DEFAULT_DIRECTORY
                                        + ".");
    }

    boolean isJournalNamed() {
        return journal.given().isPresent();
    }

    Disclosure disclosure() {
        return Disclosure.shownIf(secrets.isGiven());
    }

    JournalHistory journal() {
        return journal(() -> new Reported.Known<>(List.of()));
    }

    /// Only root and hacluster can read this host's files. Others ask its daemon, which knows their rights.
    private JournalHistory journal(Supplier<Reported<List<PastFencing>>> fencer) {
        Path directory = journal.given().orElse(Journal.DEFAULT_DIRECTORY).toAbsolutePath();
        boolean isRead =
                isJournalNamed() || AccessRights.isSuperuser(System.getProperty("user.name"));
        return new JournalHistory(
                directory,
                isRead ? new JournalReader(directory) : new JournalCopy(HistoryOptions::fromDaemon),
                disclosure(),
                fencer);
    }

    private static byte[] fromDaemon(Instant from, Instant until) {
        try {
            return new LocalServer(LocalServer.USUAL_SOCKET).journal(from, until);
        } catch (IOException absent) {
            throw new Failure(
                    Failure.UNAVAILABLE,
                    "The service systoled does not answer on this host (systemctl status systoled). Without it only root can read the history.");
        }
    }

    /// A server is asked where one is named; else this host has written it down.
    PastDecisions decisions(ClusterCommand command) {
        boolean isServed = !isJournalNamed() && command.access() instanceof RemoteAccess;
        return isServed && command.connect().cluster() instanceof RemoteCluster remote
                ? remote.past(disclosure())
                : isJournalNamed() ? journal() : journal(command.access()::fencings);
    }

    /// Warns if they are unknown.
    static List<PastFencing> fencings(PastDecisions past, ClusterCommand command) {
        Reported<List<PastFencing>> fencings = past.fencings();
        fencings.whyUnknown()
                .map(
                        "Warning: the fencing history can't be read (%s), so fencings may be missing."
                                ::formatted)
                .ifPresent(command.err()::println);
        return fencings.orElse(List.of());
    }
}
