package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ConfigurationDifference;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.secret.Disclosure;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Compares configurations without the temporary rules and attributes that Systole writes to carry out requests. In the
/// configuration history, these entries would bury the changes that people have made.
public final class TemporaryEntries {
    private TemporaryEntries() {}

    /// Returns the differences apart from such entries. The reason for a request is reported when it is added, but not when it is
    /// removed.
    public static List<String> otherChanges(Element before, Element after, Disclosure disclosure) {
        if (CibValues.hasSameConfiguration(before, after)) return List.of();
        // Only the reasons that exist afterwards are compared, so a removed one makes no
        // difference.
        Set<String> reasonIds =
                after.children("configuration")
                        .flatMap(Element::selfAndDescendants)
                        .filter(it -> it.attribute("name", "").equals(CibValues.REASON))
                        .map(Element::id)
                        .collect(Collectors.toSet());
        return ConfigurationDifference.between(
                withoutTemporaryEntries(before, reasonIds),
                withoutTemporaryEntries(after, reasonIds),
                disclosure);
    }

    private static Element withoutTemporaryEntries(Element document, Set<String> keptIds) {
        Element plain = RestartInPlace.withoutAny(document);
        for (String resource : TemporaryRule.resources(document))
            plain = TemporaryRule.removed(plain, resource);
        for (String resource : Restart.resources(document)) plain = Restart.end(plain, resource);
        return plain.changingChild("configuration", it -> withoutNotes(it, keptIds));
    }

    private static Element withoutNotes(Element parent, Set<String> keptIds) {
        return parent.withChildren(
                parent.children().stream()
                        .filter(child -> !isNote(child) || keptIds.contains(child.id()))
                        .map(child -> withoutNotes(child, keptIds))
                        .toList());
    }

    private static boolean isNote(Element element) {
        return element.is("nvpair") && element.attribute("name", "").startsWith("systole-");
    }
}
