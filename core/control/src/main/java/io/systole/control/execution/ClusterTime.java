package io.systole.control.execution;

import java.time.InstantSource;

/// The time in a cluster. In a rehearsed cluster it passes only during [#pause].
public interface ClusterTime extends InstantSource {
    /// Waits a short time.
    void pause() throws InterruptedException;
}
