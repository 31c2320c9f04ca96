package io.systole.cib.xml;

import io.systole.cib.document.Element;
import io.systole.model.PacemakerVersion;
import io.systole.model.Version;

/// Upgrades a CIB with an older schema, so that the readers need to know only the newest one.
///
/// Changes only what affects the meaning of the configuration. A CIB with the newest schema, or with `none`, is returned as it
/// is. The upgraded tree is never written back.
final class SchemaUpgrade {
    private SchemaUpgrade() {}

    static Element upgrade(Element root, PacemakerVersion pacemaker) {
        var schema = Schema.of(root);
        var original = root.child("configuration");
        if (schema.isEmpty() || original.isEmpty()) return root;
        Version version = schema.get();
        Element upgraded = original.get();
        if (version.below(Schema.V3_0)) upgraded = UpgradeToSchema3.upgrade(upgraded);
        if (version.below(Schema.V4_0)) upgraded = UpgradeToSchema4.upgrade(upgraded, pacemaker);
        return upgraded == original.get() ? root : root.replacing(original.get(), upgraded);
    }
}
