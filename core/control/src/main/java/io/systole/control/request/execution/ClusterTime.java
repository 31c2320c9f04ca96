package io.systole.control.request.execution;

import java.time.InstantSource;

/// The clock of a cluster, with a way to wait between polls. In a simulated cluster, time passes only during [#pause].
public interface ClusterTime extends InstantSource {
    /// Waits a short time.
    void pause() throws InterruptedException;
}
