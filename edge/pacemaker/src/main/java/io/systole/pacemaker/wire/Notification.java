package io.systole.pacemaker.wire;

import io.systole.cib.document.Element;
import io.systole.cib.patch.Patch;
import java.util.Optional;

/// What the CIB manager reports about a change.
public sealed interface Notification {
    record Changed(Patch patch) implements Notification {}

    /// A change that was refused, or something else: the document is as it was.
    record Unrelated() implements Notification {}

    /// Something may have changed.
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
