package io.systole.simulated;

import java.time.Duration;

/// Statistics of one resource in the simulated cluster so far, measured on the hosts rather than read from the CIB.
///
/// @param stops        how often the running resource was stopped
/// @param crashes      how often it died by itself or with its host
/// @param twice        how often it was started while it was running already; must stay 0
/// @param outages      how often a stop or crash left it running nowhere
/// @param interruption how long it ran nowhere, since its first start
public record ResourceCounters(
        int starts,
        int migrations,
        int stops,
        int crashes,
        int twice,
        int outages,
        Duration interruption) {}
