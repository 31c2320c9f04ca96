package io.systole.control.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.FailedCheck;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.DefinitionNotes;
import io.systole.control.edit.EditedDefinitions;
import io.systole.control.edit.ResourceSettings;
import io.systole.control.edit.TemporaryRule;
import io.systole.model.NodeName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Restores an earlier configuration, for `systole config rollback`. Requests under way don't count as configuration: present
/// drains and maintenance runs continue, and past ones don't begin again. The notes about failed service checks also stay as they
/// are now.
public final class EarlierConfiguration {
    /// The node attributes of drains and maintenance runs, which keep their present values.
    private static final List<String> UNDER_WAY =
            List.of("standby", "systole-drain", "systole-reason", "systole-run");

    private EarlierConfiguration() {}

    /// Returns the present CIB with the configuration of `earlier`.
    public static Element restored(Element present, Element earlier) {
        Element changed =
                TreeEdit.existingChild(
                        present,
                        child -> child.is("configuration"),
                        now -> earlier.child("configuration").orElse(now));
        for (String resource : TemporaryRule.resources(changed))
            changed = TemporaryRule.removed(changed, resource);
        for (String resource : Restart.resources(changed)) changed = Restart.end(changed, resource);
        changed = RestartInPlace.withoutAny(changed);
        for (FailedCheck old : FailedCheckNotes.noted(changed))
            changed = FailedCheckNotes.without(changed, old.resource());
        for (FailedCheck now : FailedCheckNotes.noted(present))
            changed = FailedCheckNotes.with(changed, now);
        // The definition files are not restored, so the notes about them stay true.
        var noted = new LinkedHashSet<>(DefinitionNotes.all(changed).keySet());
        noted.addAll(DefinitionNotes.all(present).keySet());
        noted.retainAll(ResourceSettings.ids(present));
        for (String vm : noted)
            changed =
                    EditedDefinitions.withNoteFrom(
                            present, DefinitionNotes.of(present, vm).in(changed, vm), vm);
        for (NodeName host : CibValues.hosts(changed).keySet())
            for (String name : UNDER_WAY) changed = withPresent(changed, present, host, name);
        return changed;
    }

    /// Returns `changed` with the host's attribute as it is in `present`.
    private static Element withPresent(
            Element changed, Element present, NodeName host, String name) {
        Optional<String> now = CibValues.attribute(present, host, name);
        if (now.equals(CibValues.attribute(changed, host, name))) return changed;
        return now.map(value -> CibValues.withAttribute(changed, host, name, value))
                .orElseGet(() -> CibValues.withoutAttribute(changed, host, name));
    }
}
