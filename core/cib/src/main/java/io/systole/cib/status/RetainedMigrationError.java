package io.systole.cib.status;

import io.systole.cib.document.Element;
import io.systole.model.AnnotatedStepNumber;
import java.util.Optional;

/// Looks up the error of a failed migration after its history entry is gone. The entry is deleted when the backoff ends, so
/// `systoled` keeps a second copy of the [MigrationReport.Failed] under the key `RESOURCE>TARGET>TRANSITION-KEY`. After the
/// failure, the scheduler probes the VM on the target. The copy is valid for as long as that probe is recorded.
public final class RetainedMigrationError {
    /// The probe on the target is planned within this many transitions after the failure.
    private static final int MAX_TRANSITIONS_TO_PROBE = 5;

    private RetainedMigrationError() {}

    public static String key(RecordedMigration departure) {
        return String.join(
                ">", departure.resource(), departure.target(), departure.transitionKey());
    }

    /// Returns the error of the last failed migration to the target, if it has been reported.
    public static Optional<String> of(
            Element document, OperationHistories histories, String resource, String target) {
        Optional<String> found = Optional.empty();
        for (MigrationReport report : MigrationReport.all(document).values())
            if (report instanceof MigrationReport.Failed(var key, var error)
                    && key.startsWith(resource + ">" + target + ">")
                    && isValid(key, histories)) found = Optional.of(error);
        return found;
    }

    /// Whether the probe that followed the migration is still recorded. The probe is recognized by the note in its [AnnotatedStepNumber],
    /// which equals the migration's note: the number of failures in a row. Returns false for a key that [#key] has not made.
    public static boolean isValid(String key, OperationHistories histories) {
        String[] parts = key.split(">", 3);
        if (parts.length < 3) return false;
        var failed = TransitionKey.parse(parts[2]);
        return failed.isPresent()
                && histories.entries(parts[1], parts[0]).stream()
                        .filter(it ->
                                it.note().equals(AnnotatedStepNumber.noteIn(failed.get().action())))
                        .filter(HistoryEntry::isProbe)
                        .flatMap(it -> it.transitionKey().stream())
                        .anyMatch(it -> follows(it, failed.get()));
    }

    private static boolean follows(TransitionKey probe, TransitionKey failed) {
        long later = probe.transition() - failed.transition();
        return probe.uuid().equals(failed.uuid()) && later > 0 && later <= MAX_TRANSITIONS_TO_PROBE;
    }
}
