package io.systole.cib.patch;

import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import java.util.Comparator;

/// The version of a CIB, from its attributes `admin_epoch`, `epoch` and `num_updates`.
///
/// @param adminEpoch increased only by administrators
/// @param epoch      increased by each change of the configuration
/// @param updates    increased by each change of the status; starts again from 0 with each epoch
public record CibVersion(long adminEpoch, long epoch, long updates)
        implements Comparable<CibVersion> {
    private static final Comparator<CibVersion> ORDER =
            Comparator.comparingLong(CibVersion::adminEpoch)
                    .thenComparingLong(CibVersion::epoch)
                    .thenComparingLong(CibVersion::updates);

    /// @param element a `cib`, or a version in a patch
    public static CibVersion of(Element element) {
        return new CibVersion(
                number(element, "admin_epoch"),
                number(element, "epoch"),
                number(element, "num_updates"));
    }

    private static long number(Element element, String name) {
        return LenientParser.integer(element.attribute(name, "")).orElse(0);
    }

    /// Returns the CIB with its version replaced by this one.
    public Element applyTo(Element document) {
        return document.with("admin_epoch", Long.toString(adminEpoch))
                .with("epoch", Long.toString(epoch))
                .with("num_updates", Long.toString(updates));
    }

    /// Returns the version after a change of the configuration.
    public CibVersion next() {
        return new CibVersion(adminEpoch, epoch + 1, 0);
    }

    /// Whether this version is `older` or its direct successor, so that no change between the two was missed.
    public boolean follows(CibVersion older) {
        return equals(older)
                || equals(older.next())
                || equals(new CibVersion(older.adminEpoch, older.epoch, older.updates + 1));
    }

    @Override
    public int compareTo(CibVersion other) {
        return ORDER.compare(this, other);
    }

    /// Formats the version as `0.12.3`.
    @Override
    public String toString() {
        return adminEpoch + "." + epoch + "." + updates;
    }
}
