package io.systole.simulated;

import java.time.Duration;

/// Statistics of one resource in the simulated cluster so far, measured on the hosts rather than read from the CIB.
///
/// @param stops        how often it was stopped while it ran
/// @param crashes      how often it died by itself or with its host
/// @param twice        how often a second copy was started while one ran: must stay 0
/// @param outages      how often its last copy was stopped or died
/// @param interruption how long it ran nowhere, since its first start
public record ResourceCounters(
        int starts,
        int migrations,
        int stops,
        int crashes,
        int twice,
        int outages,
        Duration interruption) {}
