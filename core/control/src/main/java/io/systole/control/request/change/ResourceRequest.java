package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ResourceSettings;

/// A request about a single resource. The operator's reason is stored in that resource.
public sealed interface ResourceRequest extends Request
        permits MigrateResource,
                StopResource,
                StartResource,
                RestartResource,
                RelocateResource,
                CancelMigration,
                PinResource,
                AvoidResource,
                UnpinResource,
                ManageResource,
                CheckService {
    String resource();

    @Override
    default Element withReason(Element document, String reason) {
        return ResourceSettings.withReason(document, resource(), reason);
    }
}
