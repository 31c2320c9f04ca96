package io.systole.cli.history;

import io.systole.cli.access.ClusterCommand;
import io.systole.cli.access.RemoteAccess;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.control.cluster.access.AccessRights;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.PastDecisions;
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

/// The options that `systole history` and `systole config` share: output format, masking of secrets, and the journal to read.
final class HistoryOptions {
    final OutputFormat.Choice format;
    private final Value<Path> journal;
    private final Options.Flag secrets;

    HistoryOptions(Options options) {
        this(options, OutputFormat.option(options));
    }

    HistoryOptions(Options options, OutputFormat.Choice format) {
        this.format = format;
        secrets =
                options.named("--show-secrets")
                        .flag("Show passwords and other secrets, in place of ******.");
        journal =
                options.named("--journal")
                        .value(
                                Path.class,
                                "DIRECTORY",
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

    /// Opens the journal without a fencing history.
    JournalHistory journal() {
        return journal(() -> new Reported.Known<>(List.of()));
    }

    /// Opens the journal. Only root and hacluster can read this host's files; other users query `systoled`, which checks their
    /// rights.
    private JournalHistory journal(Supplier<Reported<List<PastFencing>>> fencer) {
        Path directory = journal.given().orElse(Journal.DEFAULT_DIRECTORY).toAbsolutePath();
        boolean readsFiles =
                isJournalNamed() || AccessRights.isSuperuser(System.getProperty("user.name"));
        return new JournalHistory(
                directory,
                readsFiles ? new JournalReader(directory) : new JournalCopy(this::fromDaemon),
                disclosure(),
                fencer);
    }

    /// A rollback needs the true values, even if they are not shown.
    private byte[] fromDaemon(Instant from, Instant until) {
        try {
            var daemon = new LocalServer(LocalServer.USUAL_SOCKET);
            return daemon.journal(
                    from, until, Disclosure.shownIf(secrets.isGiven() || daemon.mayChange()));
        } catch (IOException absent) {
            throw new Failure(
                    Failure.UNAVAILABLE,
                    "The service systoled does not answer on this host (systemctl status systoled). Without it only root can read the history.");
        }
    }

    /// Returns the past decisions from the server if one is named, and otherwise from a journal on this host.
    PastDecisions decisions(ClusterCommand command) {
        boolean isServed = !isJournalNamed() && command.access() instanceof RemoteAccess;
        if (isServed && command.connect().cluster() instanceof RemoteCluster remote)
            return remote.past(disclosure());
        return isJournalNamed() ? journal() : journal(command.access()::fencings);
    }

    /// Returns the past fencings, and prints a warning if they are unknown.
    static List<PastFencing> fencings(PastDecisions decisions, ClusterCommand command) {
        Reported<List<PastFencing>> fencings = decisions.fencings();
        fencings.whyUnknown()
                .map(
                        "Warning: the fencing history can't be read (%s), so fencings may be missing."
                                ::formatted)
                .ifPresent(command.err()::println);
        return fencings.orElse(List.of());
    }
}
