package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ConfigurationDifference;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.cluster.workflow.TemporaryEntries;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The past versions of the CIB's configuration, each with its author and its differences from the one before.
///
/// @param changes   the oldest first. The first one is the oldest configuration that is known
/// @param documents returns the CIB after a change. That CIB may have only the configuration section
public record ConfigurationHistory(List<Change> changes, Function<Change, Element> documents) {
    /// A changed configuration.
    ///
    /// @param number  the CIB's version without the count of status updates: `0.42`
    /// @param at      when this host was notified of it
    /// @param by      who changed it, if that is known: `root on xen1 (cibadmin)`
    /// @param changes the differences from the configuration before, a line for each setting; none for the oldest
    /// @param edits   those lines without Systole's own bookkeeping
    public record Change(
            String number,
            Instant at,
            Optional<String> by,
            List<String> changes,
            List<String> edits) {
        private Change withAuthor(Optional<String> author) {
            return new Change(number, at, author, changes, edits);
        }
    }

    public ConfigurationHistory {
        changes = List.copyOf(changes);
    }

    /// Builds the history in one pass over past CIBs.
    ///
    /// @param present the current CIB, if the cluster can be queried
    public static ConfigurationHistory of(
            PastCibs cibs,
            Instant from,
            Instant until,
            Optional<Element> present,
            Disclosure disclosure)
            throws IOException {
        var pass = new Pass(disclosure);
        cibs.between(from, until, pass::accept);
        present.ifPresent(it -> {
            pass.accept(new JournalEntry(until, new CibUpdate(it, Optional.empty())));
            pass.noteAuthor(it);
        });
        return pass.history();
    }

    /// Returns the change with this version number. A third part, for status updates, is ignored.
    public Optional<Change> find(String number) {
        return changes.reversed().stream()
                .filter(change ->
                        number.equals(change.number()) || number.startsWith(change.number() + "."))
                .findFirst();
    }

    public Element document(Change change) {
        return documents.apply(change);
    }

    /// Collects the changes from the CIBs, which are passed the oldest first.
    private static final class Pass {
        private final List<Change> changes = new ArrayList<>();

        /// The CIB after each entry of `changes`, at the same index.
        private final List<Element> documents = new ArrayList<>();

        private final Disclosure disclosure;

        Pass(Disclosure disclosure) {
            this.disclosure = disclosure;
        }

        ConfigurationHistory history() {
            List<Change> all = List.copyOf(changes);
            return new ConfigurationHistory(all, change -> documents.get(all.indexOf(change)));
        }

        void accept(JournalEntry entry) {
            Element document = entry.update().document();
            boolean isChange =
                    changes.isEmpty()
                            || !CibValues.hasSameConfiguration(documents.getLast(), document);
            // The CIB's `update-*` attributes name who changed it last. In a CIB that results from
            // a patch they lag one change behind. So they belong to the change that was added last
            // if this CIB has the same configuration, or if it is patched.
            if (!isChange || entry.update().patch().isPresent()) noteAuthor(document);
            if (isChange) add(entry.at(), document);
            else if (NodeWriteLog.isAnticipatedIn(documents.getLast())) renumber(document);
        }

        /// A change that takes several writes has the number of its last one.
        private void renumber(Element document) {
            Change last = changes.removeLast();
            changes.add(
                    new Change(
                            number(document), last.at(), last.by(), last.changes(), last.edits()));
            documents.set(documents.size() - 1, document);
        }

        private static String number(Element document) {
            CibVersion version = CibVersion.of(document);
            return version.adminEpoch() + "." + version.epoch();
        }

        private void add(Instant at, Element document) {
            changes.add(
                    new Change(
                            number(document),
                            at,
                            /* by= */ Optional.empty(),
                            changes.isEmpty()
                                    ? List.of()
                                    : ConfigurationDifference.between(
                                            documents.getLast(), document, disclosure),
                            changes.isEmpty()
                                    ? List.of()
                                    : TemporaryEntries.otherChanges(
                                            documents.getLast(), document, disclosure)));
            documents.add(document);
        }

        /// Sets the author of the latest change, unless it is known already.
        private void noteAuthor(Element document) {
            if (changes.isEmpty() || changes.getLast().by().isPresent()) return;
            Optional<String> author =
                    document.attribute("update-user")
                            .map(user ->
                                    "%s on %s (%s)"
                                            .formatted(
                                                    user,
                                                    document.attribute("update-origin", "?"),
                                                    document.attribute("update-client", "?")));
            changes.set(changes.size() - 1, changes.getLast().withAuthor(author));
        }
    }
}
