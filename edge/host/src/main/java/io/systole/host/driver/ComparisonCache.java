package io.systole.host.driver;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.definition.DomainComparison;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Compares libvirt definitions, and keeps the latest result for each domain, because the comparison is asked for each second.
/// Thread-safe.
public final class ComparisonCache {

    /// @param images the disk images that `defined` names
    public record Comparison(
            Definition defined,
            Definition other,
            List<String> images,
            List<DeviceChange> changes) {}

    private final Map<String, Comparison> latest = new ConcurrentHashMap<>();

    public Comparison between(Definition defined, Definition other) {
        return latest.compute(
                defined.name(),
                (_, known) ->
                        known != null && known.defined.equals(defined) && known.other.equals(other)
                                ? known
                                : new Comparison(
                                        defined,
                                        other,
                                        DomainComparison.images(defined),
                                        DomainComparison.withMirrors(defined, other)));
    }

    public void clear() {
        latest.clear();
    }
}
