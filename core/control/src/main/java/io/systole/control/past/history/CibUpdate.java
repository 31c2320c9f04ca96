package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.patch.Patch;
import java.util.Optional;

/// The CIB after a change, with the patch that has led to it.
///
/// @param document the CIB, including its XML comments
/// @param patch    the change since the last update; empty if the whole CIB was read again
public record CibUpdate(Element document, Optional<Patch> patch) {
    public CibVersion version() {
        return CibVersion.of(document);
    }
}
