package io.systole.pacemaker.live;

import io.systole.control.report.RunCommandState;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Instant;

/// Reads and renews a lease, which shows that the `systole` process of a maintenance run is still alive. The lease is a private
/// node attribute with the time of the last renewal. Pacemaker drops the attribute when the process's host leaves or is lost.
final class RunLeases {
    private static final String ATTRIBUTE = "systole-run-command";

    private RunLeases() {}

    static RunCommandState read(PacemakerTools tools, Instant now) {
        try {
            long renewed =
                    tools.attribute(ATTRIBUTE).values().stream()
                            .filter(it -> it.matches("\\d{1,12}"))
                            .mapToLong(Long::parseLong)
                            .max()
                            .orElse(0);
            return RunCommandState.of(Instant.ofEpochSecond(renewed), now);
        } catch (ToolException unknown) {
            return RunCommandState.UNKNOWN;
        }
    }

    /// @return whether it was written
    static boolean write(PacemakerTools tools, Instant renewed) {
        try {
            tools.setPrivateAttribute(ATTRIBUTE, Long.toString(renewed.getEpochSecond()));
            return true;
        } catch (ToolException notAllowed) {
            return false;
        }
    }
}
