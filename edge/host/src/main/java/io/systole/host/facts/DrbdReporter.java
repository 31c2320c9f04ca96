package io.systole.host.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.DrbdReport;
import io.systole.control.CibStore;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.facts.DrbdFence;
import io.systole.control.guest.replication.NoteWriter;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A task of `systoled` that publishes this host's [DrbdReport]s, and keeps its [DrbdFence]s. Thread-safe.
public final class DrbdReporter {
    public static final Duration PAUSE = Duration.ofSeconds(3);

    private final NodeName host;
    private final NoteWriter notes;
    private final RootHelper helper;
    private final FactAttribute attribute;
    private final TaskStatus status;
    private final ConfigurationToken token = new ConfigurationToken();
    private @Nullable Element configuration;
    private boolean isNeeded;

    public DrbdReporter(
            NodeName host,
            CibStore cluster,
            PacemakerTools tools,
            RootHelper helper,
            TaskStatus status) {
        this.host = host;
        this.notes = new NoteWriter(host, cluster);
        this.helper = helper;
        this.attribute = new FactAttribute(host, tools, DrbdReport.ATTRIBUTE);
        this.status = status;
    }

    public void update(Snapshot now) {
        publish(now, /* isFresh= */ false);
    }

    /// Reads DRBD's configuration again, too.
    public void refresh(Snapshot now) {
        publish(now, /* isFresh= */ true);
    }

    private synchronized void publish(Snapshot now, boolean isFresh) {
        Element document = now.document();
        if (!CibValues.hasJoined(document, host)) return;
        String published =
                CibValues.transientAttribute(document, host, DrbdReport.ATTRIBUTE).orElse("");
        try {
            String value = "";
            try {
                if (isNeededIn(document))
                    value =
                            String.join(
                                    "",
                                    helper.run(
                                            new HelperRequest.Drbd(token.of(document), isFresh)));
            } catch (IOException failure) {
                // A lost link stays reported, because no score would show it.
                value =
                        DrbdReport.format(
                                DrbdReport.parse(published).values().stream()
                                        .filter(it -> it.link() != DrbdReport.Link.CONNECTED)
                                        .toList());
                throw failure;
            } finally {
                attribute.update(value, published, now);
            }
            // The fence goes by the report in the CIB, so a new report counts from the next update
            // on.
            if (value.equals(published)
                    && DrbdFence.mayBeDue(document, DrbdReport.parse(value).values()))
                notes.change(it -> DrbdFence.updated(now.with(it), host));
            status.succeeded();
        } catch (IOException | ToolException failure) {
            status.failed(
                    "DRBD's state is not reported (%s).".formatted(failure.getMessage()),
                    "Try `drbdsetup events2 --now`.");
        }
    }

    private boolean isNeededIn(Element document) {
        Element present = document.child("configuration").orElse(document);
        if (present != configuration)
            isNeeded =
                    present.selfAndDescendants()
                            .anyMatch(it -> it.attribute("type", "").equals("drbd"));
        configuration = present;
        return isNeeded;
    }
}
