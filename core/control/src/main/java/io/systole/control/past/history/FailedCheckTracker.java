package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.past.trace.PastOperation;
import io.systole.control.past.trace.PresentNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the service checks that have failed since the previous CIB. A failure may be recorded twice, as a note in a
/// meta-attribute and in an operation history, but counts once.
final class FailedCheckTracker {

    /// @param ended the VMs whose note of a failed check has been removed
    record News(List<FailedCheck> failed, List<String> ended) {}

    private final Map<String, Instant> latestFailureByVm = new HashMap<>();

    /// The configuration of the previous CIB. While it stays the same object, the notes need not be read again.
    private Element configuration;

    /// The failed checks that the latest CIB notes in meta-attributes.
    private List<FailedCheck> notedFailures;

    FailedCheckTracker(Element first) {
        configuration = first.child("configuration").orElse(first);
        notedFailures = FailedCheckNotes.noted(first);
        notedFailures.forEach(this::rememberIfNew);
    }

    /// Advances to the next CIB, and returns the checks that have failed or ended since the previous one.
    ///
    /// @param operations the operations that are new in this CIB
    News in(Element document, List<PastOperation> operations) {
        List<FailedCheck> before = notedFailures;
        Element present = document.child("configuration").orElse(document);
        if (present != configuration) notedFailures = FailedCheckNotes.noted(document);
        configuration = present;
        var failed = new ArrayList<FailedCheck>();
        for (FailedCheck it : notedFailures) if (rememberIfNew(it)) failed.add(it);
        for (PastOperation it : operations)
            FailedCheck.of(
                            it.resource(),
                            it.host(),
                            it.entry(),
                            words -> Secrets.of(document).maskedIn(words))
                    .filter(this::rememberIfNew)
                    .ifPresent(failed::add);
        var ended = new ArrayList<>(before.stream().map(FailedCheck::resource).toList());
        notedFailures.forEach(it -> ended.remove(it.resource()));
        return new News(failed, ended);
    }

    void retain(PresentNames present) {
        latestFailureByVm.keySet().removeIf(present::lacks);
    }

    /// Records the failure as its VM's latest, and returns true, unless one at least as late is known.
    private boolean rememberIfNew(FailedCheck check) {
        if (!check.at().isAfter(latestFailureByVm.getOrDefault(check.resource(), Instant.MIN)))
            return false;
        latestFailureByVm.put(check.resource(), check.at());
        return true;
    }
}
