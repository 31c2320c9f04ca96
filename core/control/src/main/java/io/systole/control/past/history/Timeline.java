package io.systole.control.past.history;

import io.systole.control.past.trace.Downtime;
import java.util.List;

/// The periods in which resources were down or hosts were drained. Each list has the oldest first.
public record Timeline(List<Downtime> downtimes, List<PastDrain> drains) {
    public static final Timeline EMPTY = new Timeline(List.of(), List.of());
}
