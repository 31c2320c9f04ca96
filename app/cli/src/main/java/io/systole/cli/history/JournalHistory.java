package io.systole.cli.history;

import io.systole.cib.document.Element;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.Availability;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.ExplainedDecision;
import io.systole.control.past.history.ExplainedHistory;
import io.systole.control.past.history.PastCibs;
import io.systole.control.past.history.PastDecision;
import io.systole.control.past.history.PastDecisions;
import io.systole.control.past.history.PastResourceChange;
import io.systole.model.Policy;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Reconstructs past decisions and configurations from a host's journal, for `systole history` and `systole config`.
///
/// A *movement* is what one decision did to one resource, such as a migration or a restart.
///
/// @param directory the journal's directory, which must exist
/// @param disclosure whether secrets are shown or masked
/// @param fencer supplies the fencer's history, which is not in the journal
record JournalHistory(
        Path directory,
        PastCibs journal,
        Disclosure disclosure,
        Supplier<Reported<List<PastFencing>>> fencer)
        implements PastDecisions {
    @FunctionalInterface
    private interface Reader<T> {
        T read(PastCibs journal) throws IOException;
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        return fencer.get();
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public ExplainedHistory since(Instant from, Predicate<PastResourceChange> isMeant) {
        ClusterHistory history = read(cibs -> ClusterHistory.of(cibs, from, now()));
        var explained = new ArrayList<ExplainedDecision>();
        for (PastDecision decision : history.decisions()) {
            var movements = decision.movements().stream().filter(isMeant).toList();
            if (!movements.isEmpty()) explained.add(explain(decision.with(movements)));
        }
        return new ExplainedHistory(
                explained,
                history.hosts(),
                history.alarms(),
                history.failedChecks(),
                history.followedDisks(),
                history.gaps(),
                history.timeline().serviceOutages());
    }

    @Override
    public List<Availability> availability(Instant from) {
        return read(cibs -> Availability.of(cibs, from, now()));
    }

    @Override
    public List<ExplainedDecision> find(String number) {
        Instant now = now();
        // Most queries are about recent days.
        var starts =
                List.of(
                        now.minus(Duration.ofDays(2)),
                        now.minus(Duration.ofDays(14)),
                        PastCibs.BEGINNING);
        for (Instant from : starts) {
            var found =
                    read(cibs -> ClusterHistory.of(cibs, from, now)).decisions().stream()
                            .filter(decision -> decision.number().equals(number))
                            .map(this::explain)
                            .toList();
            if (!found.isEmpty()) return found;
        }
        return List.of();
    }

    /// @param present the current CIB, if the cluster is reachable
    ConfigurationHistory configurations(Instant from, Instant until, Optional<Element> present) {
        return read(cibs -> ConfigurationHistory.of(cibs, from, until, present, disclosure));
    }

    private <T> T read(Reader<T> reader) {
        try {
            // Fails with the cause if the directory is missing or can't be reached.
            Files.readAttributes(directory, BasicFileAttributes.class);
            return reader.read(journal);
        } catch (NoSuchFileException absent) {
            throw new Failure(
                    Failure.UNAVAILABLE,
                    "There is no history in %s. The service systoled writes it; on a host of the cluster: systemctl enable --now systoled"
                            .formatted(directory));
        } catch (AccessDeniedException refused) {
            throw new Failure(
                    Failure.NOT_ALLOWED,
                    "You may not read the history in %s. Root may, and members of the group haclient get this host's without --journal."
                            .formatted(directory));
        } catch (IOException broken) {
            throw new Failure(
                    Failure.IO,
                    "The history in %s can't be read: %s. Another host has the same (--journal)."
                            .formatted(directory, broken.getMessage()));
        }
    }

    @Override
    public Element document() {
        return read(cibs -> cibs.at(now()))
                .map(entry -> entry.update().document())
                .orElseGet(() -> Element.of("cib"));
    }

    private ExplainedDecision explain(PastDecision decision) {
        return ExplainedDecision.of(decision, named -> named.orElse(Policy.PACEMAKER), disclosure);
    }
}
