package io.systole.control.cluster.report;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The private node attributes that carry the hosts' reports, still as text.
///
/// @param values by the name of the attribute, then by the name of the host
/// @param error  why the attributes could not be read
public record ReportAttributes(Map<String, Map<String, String>> values, Optional<String> error) {
    /// The types of report that each snapshot contains. Implementations of `Cluster` and the API pass them on without
    /// knowing their formats, and every user of the API can read them.
    public static final List<ReportType<?>> TYPES =
            List.of(
                    LoadReport.TYPE,
                    JobLimit.TYPE,
                    HostSignals.DAEMON,
                    HostSignals.SCHEDULER,
                    ServiceReport.TYPE);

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

    /// Returns a copy with these reports.
    public <T> ReportAttributes with(ReportType<T> type, Map<NodeName, T> reports) {
        var texts = new TreeMap<String, String>();
        reports.forEach((host, it) -> texts.put(host.value(), type.formatter().apply(it)));
        var all = new TreeMap<>(values);
        all.put(type.attribute(), texts);
        return new ReportAttributes(all, error);
    }

    public <T> HostReport<T> read(ReportType<T> type, NodeName host, Instant now) {
        if (error.isPresent()) return new HostReport.Unknown<>(host, error.get());
        String text =
                values.getOrDefault(type.attribute(), Map.of()).getOrDefault(host.value(), "");
        return type.parser()
                .apply(host, text)
                .map(it -> type.withAge(host, it, now))
                .orElseGet(() -> new HostReport.Unknown<>(host, "systoled has not reported"));
    }

    /// Returns the report of each cluster node that is online.
    public <T> List<HostReport<T>> read(ReportType<T> type, Element document, Instant now) {
        return CibValues.clusterNodes(document).keySet().stream()
                .filter(host -> CibValues.isOnline(document, host))
                .map(host -> read(type, host, now))
                .toList();
    }

    /// Returns only the attributes of [#TYPES].
    public ReportAttributes passedOn() {
        var kept = new TreeMap<>(values);
        kept.keySet().retainAll(TYPES.stream().map(ReportType::attribute).toList());
        return new ReportAttributes(kept, error);
    }
}
