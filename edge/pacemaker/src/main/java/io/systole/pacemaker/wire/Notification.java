package io.systole.pacemaker.wire;

import io.systole.cib.document.Element;
import io.systole.cib.patch.Patch;
import java.util.Optional;

/// An event that Pacemaker's CIB manager sends to subscribers, usually with the patch of a change.
public sealed interface Notification {
    record Changed(Patch patch) implements Notification {}

    /// A refused change, or another kind of event: the CIB is unchanged.
    record Unrelated() implements Notification {}

    /// The event has no readable patch, so the CIB may have changed.
    record Unreadable(String why) implements Notification {}

    static Notification read(Element root) {
        if (!root.attribute("subt", "").equals("cib_diff_notify")) return new Unrelated();
        if (!root.attribute("cib_rc", "0").equals("0")) return new Unrelated();
        Optional<Patch> patch =
                root.child("cib_update_result")
                        .flatMap(it -> it.child("diff"))
                        .flatMap(Patch::read);
        return patch.isPresent()
                ? new Changed(patch.get())
                : new Unreadable("a change without a patch in the known format");
    }
}
