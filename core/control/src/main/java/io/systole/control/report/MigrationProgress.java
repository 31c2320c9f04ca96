package io.systole.control.report;

import java.util.OptionalLong;

/// The progress of a running live migration, as its hypervisor reports it.
///
/// @param share    how much of the memory is copied, from 0 to 1
/// @param rate     in bytes per second
/// @param left     the estimated seconds to its end
/// @param round    QEMU's iteration, once the first pass over the memory is over
/// @param throttle by how many percent the guest's CPUs are slowed down, if they are
public record MigrationProgress(
        double share,
        OptionalLong rate,
        OptionalLong left,
        OptionalLong round,
        OptionalLong throttle) {
    /// Creates the progress of a migration in its first pass.
    public MigrationProgress(double share, OptionalLong rate, OptionalLong left) {
        this(share, rate, left, OptionalLong.empty(), OptionalLong.empty());
    }
}
