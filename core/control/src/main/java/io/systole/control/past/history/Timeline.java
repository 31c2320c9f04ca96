package io.systole.control.past.history;

import io.systole.control.past.trace.Downtime;
import java.util.List;

/// The periods in which resources or their services were down, or hosts were drained. Each list has the oldest first.
public record Timeline(
        List<Downtime> downtimes, List<PastDrain> drains, List<ServiceOutage> serviceOutages) {
    public static final Timeline EMPTY = new Timeline(List.of(), List.of(), List.of());
}
