package io.systole.cli.history;

import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Failure;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.ConfigurationHistory.Change;
import io.systole.control.past.history.PastCibs;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.http.client.RemoteCluster;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Loads past configurations for `systole config`: from the server if the cluster is remote, and otherwise from a journal.
final class PastConfigurations {
    private PastConfigurations() {}

    /// @param from    computes the start of the period from the current time
    /// @param cluster empty if none answers
    static ConfigurationHistory since(
            UnaryOperator<Instant> from, HistoryOptions source, Optional<OperatedCluster> cluster) {
        if (!source.isJournalNamed()
                && cluster.isPresent()
                && cluster.get().cluster() instanceof RemoteCluster remote)
            return remote.configurations(from.apply(remote.instant()), source.disclosure());
        Instant now = Instant.now();
        return source.journal()
                .configurations(from.apply(now), now, cluster.map(OperatedCluster::document));
    }

    static ConfigurationHistory all(HistoryOptions source, Optional<OperatedCluster> cluster) {
        return since(_ -> PastCibs.BEGINNING, source, cluster);
    }

    /// @throws Failure if there is none
    static Change find(ConfigurationHistory history, String number) {
        return history.find(number)
                .orElseThrow(() ->
                        new Failure(
                                Failure.NO_INPUT,
                                "There is no configuration '%s'. `systole config history` lists them all."
                                        .formatted(number)));
    }

    /// Connects to the cluster; empty if none answers, in which case the journal still has the history.
    static Optional<OperatedCluster> cluster(ClusterCommand command) {
        try {
            return Optional.of(command.connect());
        } catch (Failure absent) {
            if (absent.exitCode() == Failure.USAGE) throw absent;
            return Optional.empty();
        }
    }
}
