package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.patch.Patch;
import java.util.Optional;

/// The document after a change.
///
/// @param document with its comments
/// @param patch    what has changed since the last update; empty where the document was read again as a whole
public record CibUpdate(Element document, Optional<Patch> patch) {
    public CibVersion version() {
        return CibVersion.of(document);
    }
}
