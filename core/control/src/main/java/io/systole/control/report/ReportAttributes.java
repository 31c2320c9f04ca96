package io.systole.control.report;

import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The private node attributes that carry the hosts' reports, still as text.
///
/// Clusters and the API pass them on without knowing their formats, so a new report only needs an entry in [#TYPES].
/// `Snapshot.hostReports` reads them.
///
/// @param values by the name of the attribute, then by the name of the host
/// @param error  why the attributes could not be read
public record ReportAttributes(Map<String, Map<String, String>> values, Optional<String> error) {
    public static final List<ReportType<?>> TYPES = List.of(LoadReport.TYPE);

    /// For a saved CIB, or a simulated cluster without daemons.
    public static final ReportAttributes NONE = new ReportAttributes(Map.of(), Optional.empty());

    public static ReportAttributes unreadable(String error) {
        return new ReportAttributes(Map.of(), Optional.of(error));
    }

    /// Returns the attributes with which hosts would publish these load reports.
    public static ReportAttributes ofLoads(List<LoadReport> loads) {
        var texts = new TreeMap<String, String>();
        loads.forEach(it -> texts.put(it.host().value(), it.format()));
        return new ReportAttributes(Map.of(LoadReport.TYPE.attribute(), texts), Optional.empty());
    }

    public <T> HostReport<T> read(ReportType<T> type, NodeName host, Instant now) {
        if (error.isPresent()) return new HostReport.Unknown<>(host, error.get());
        return type.read(host, values.getOrDefault(type.attribute(), Map.of()), now);
    }
}
