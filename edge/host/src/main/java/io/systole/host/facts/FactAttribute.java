package io.systole.host.facts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.status.HostFact;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Writes a transient node attribute of this host, such as its [HostFact]s. Each change aborts the running transition, so only
/// differences are written.
final class FactAttribute {
    /// The longest value, in bytes. It is passed to a tool as one argument, which Linux limits to 128 KiB.
    private static final int MAX_LENGTH = 100_000;

    /// How long a new value may take to appear in the CIB.
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final NodeName host;
    private final PacemakerTools tools;
    private final String name;

    /// The value that this daemon has written last.
    private Optional<String> written = Optional.empty();

    private Instant writtenAt = Instant.EPOCH;

    /// Whether the last update has set the same value again, because the CIB lacked it.
    private boolean isRepeated;

    FactAttribute(NodeName host, PacemakerTools tools, String name) {
        this.host = host;
        this.name = name;
        this.tools = tools;
    }

    /// Writes the facts, unless the CIB has them or they have just been written. If the value is too long, the least
    /// important facts are dropped.
    ///
    /// @param facts the most important first
    /// @param inCib the value that the CIB has
    void update(List<HostFact> facts, String inCib, Snapshot now) throws ToolException {
        String value = HostFact.format(facts);
        for (int count = facts.size(); value.getBytes(UTF_8).length > MAX_LENGTH; ) {
            count = count * 9 / 10;
            value = HostFact.format(facts.subList(0, count));
        }
        update(value, inCib, now);
    }

    /// Writes the value, or deletes the attribute if it is empty.
    void update(String value, String inCib, Snapshot now) throws ToolException {
        boolean isUnchanged = value.equals(written.orElse(inCib));
        boolean isJustWritten =
                Duration.between(writtenAt, now.now()).abs().compareTo(WRITE_TIMEOUT) < 0;
        if (value.equals(inCib)) isRepeated = false;
        if (isUnchanged && (value.equals(inCib) || isJustWritten)) return;
        // When a controller dies, the attribute is erased from the CIB but stays in attrd. Setting
        // the same value again has no effect then, so attrd must refresh the CIB. That is the last
        // resort, because a shutdown erases the attributes, too, while the host still shows as
        // online. A refresh would restore `shutdown`, and shut the host down again on its return.
        if (isUnchanged && isRepeated && CibValues.hasJoined(now.document(), host))
            tools.refreshAttributes();
        if (value.isEmpty()) tools.deleteAttribute(name);
        else tools.setAttribute(name, value);
        isRepeated = isUnchanged;
        written = Optional.of(value);
        writtenAt = now.now();
    }
}
