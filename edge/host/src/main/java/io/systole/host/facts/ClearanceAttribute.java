package io.systole.host.facts;

import io.systole.cib.status.ImageClearance;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.replication.ImageExaminer;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.util.function.Supplier;

/// Publishes this host's [ImageClearance].
public final class ClearanceAttribute implements ImageExaminer.Publisher {
    private final NodeName host;
    private final FactAttribute attribute;
    private final Supplier<Snapshot> cluster;

    public ClearanceAttribute(NodeName host, PacemakerTools tools, Supplier<Snapshot> cluster) {
        this.host = host;
        this.attribute = new FactAttribute(host, tools, ImageClearance.ATTRIBUTE);
        this.cluster = cluster;
    }

    @Override
    public void publish(String value) throws IOException {
        Snapshot now = cluster.get();
        try {
            attribute.update(
                    value,
                    CibValues.transientAttribute(now.document(), host, ImageClearance.ATTRIBUTE)
                            .orElse(""),
                    now);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
