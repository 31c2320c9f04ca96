package io.systole.pacemaker.watch;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.patch.Patch;
import io.systole.control.past.history.CibUpdate;
import io.systole.pacemaker.wire.Notification;
import java.util.Optional;

/// The local copy of the CIB in a [CibWatch]. It applies the patch of a notification, or detects that the copy is out of date.
record CibCopy(Element document) {
    sealed interface Outcome {
        record Updated(CibUpdate update) implements Outcome {}

        record Unchanged() implements Outcome {}

        /// The CIB has to be queried again.
        record Outdated(String why) implements Outcome {}
    }

    Outcome after(Notification notification) {
        return switch (notification) {
            case Notification.Changed(Patch patch) -> after(patch);
            case Notification.Unrelated _ -> new Outcome.Unchanged();
            case Notification.Unreadable(String why) -> new Outcome.Outdated(why);
        };
    }

    private Outcome after(Patch patch) {
        CibVersion version = CibVersion.of(document);
        if (!patch.source().equals(version)) {
            // The CIB that was queried already contains this change.
            if (patch.target().compareTo(version) <= 0) return new Outcome.Unchanged();
            return new Outcome.Outdated(
                    "a change from %s to %s, when %s was known"
                            .formatted(patch.source(), patch.target(), version));
        }
        return switch (patch.applyTo(document)) {
            case Patch.Result.Patched(Element patched) ->
                    new Outcome.Updated(new CibUpdate(patched, Optional.of(patch)));
            case Patch.Result.Mismatch(String reason) -> new Outcome.Outdated(reason);
        };
    }
}
