package io.systole.cib.xml;

import io.systole.cib.Cib;
import io.systole.cib.config.Configuration;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import java.util.List;
import java.util.Optional;

/// Reads a copy of a CIB in which only the nodes and the status have changed, as in most simulations. The copy shares the resources,
/// constraints and options of the original, which are not read again.
final class ChangedCibReader {
    private ChangedCibReader() {}

    /// Returns empty if more has changed, or if an `id-ref` may link the shared sections with the changed ones.
    static Optional<Cib> read(Element root, Cib original) {
        if (original.hasReferences()
                || !root.attribute("validate-with").equals(original.attribute("validate-with"))
                || !shared(root).equals(shared(original.root()))) return Optional.empty();
        Element rest =
                TreeEdit.existingChild(
                        root,
                        it -> it.is("configuration"),
                        it -> it.withChildren(it.children("nodes").toList()));
        Cib changed = CibReader.fromTree(rest, original.pacemaker());
        if (changed.hasReferences()) return Optional.empty();
        Configuration known = original.configuration();
        return Optional.of(
                new Cib(
                        root,
                        new Configuration(
                                known.properties(),
                                changed.configuration().nodes(),
                                known.resources(),
                                known.templates(),
                                known.constraints(),
                                known.tags(),
                                known.resourceDefaults(),
                                known.operationDefaults(),
                                known.mentionsUnfencing()),
                        changed.status(),
                        original.pacemaker(),
                        /* hasReferences= */ false));
    }

    /// Returns the sections that a copy may share. Elements are equal only to themselves, so comparing them costs nothing.
    private static List<Element> shared(Element root) {
        return root.children("configuration")
                .flatMap(it -> it.children().stream())
                .filter(it -> !it.is("nodes"))
                .toList();
    }
}
