package io.systole.control.assessment.risk;

import static java.util.stream.Collectors.joining;

import io.systole.model.InstanceName;
import io.systole.model.NameList;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostScenario;
import io.systole.simulator.remedy.Change;
import io.systole.simulator.remedy.Fix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// A group of audit findings with one cause, such as the findings for the drain and for the failure of the same host. `audit` and
/// `doctor` report the group as one problem.
///
/// @param findings the worst first
public record AuditProblem(List<AuditFinding> findings) {
    /// Groups the findings, the worst first.
    public static List<AuditProblem> of(List<AuditFinding> findings) {
        var groups = new LinkedHashMap<Object, List<AuditFinding>>();
        for (AuditFinding it : findings) {
            Optional<Fix> fix = it.remedy().map(AuditFinding.Tried::fix);
            // Findings are grouped by their fix or, without one, by their resources and their root:
            // the resource from which the interruptions spread.
            Object cause = fix.<Object>map(Fix::action).orElse(List.of(it.root(), it.resources()));
            // A switch to continuity fixes many unrelated causes, so its group is split by root.
            boolean isSplitByRoot =
                    fix.filter(known ->
                                    known.remedies().getFirst().change()
                                            instanceof Change.Continuity)
                            .isPresent();
            groups.computeIfAbsent(
                            List.of(it.effect(), cause, isSplitByRoot ? it.root() : ""),
                            _ -> new ArrayList<>())
                    .add(it);
        }
        return groups.values().stream().map(AuditProblem::new).toList();
    }

    /// Returns a sentence such as `If xen1 is drained or fails, web restarts.`
    public String what() {
        var verbsByHosts = new LinkedHashMap<String, List<String>>();
        for (HostScenario event : HostScenario.values()) {
            var hosts =
                    findings.stream()
                            .filter(it -> it.event() == event)
                            .flatMap(it -> it.hosts().stream())
                            .distinct()
                            .toList();
            if (!hosts.isEmpty())
                verbsByHosts
                        .computeIfAbsent(NameList.or(hosts), _ -> new ArrayList<>())
                        .add(verb(event));
        }
        String condition =
                verbsByHosts.entrySet().stream()
                        .map(it -> it.getKey() + " " + NameList.or(it.getValue()))
                        .collect(joining(", or ", "If ", ", "));
        List<String> names = resources();
        String subject = NameList.and(names);
        boolean isOne = names.size() == 1;
        return switch (findings.getFirst().effect()) {
            case DOWN -> condition + subject + (isOne ? " stays down." : " stay down.");
            case UNPROMOTED ->
                    condition
                            + subject
                            + (isOne ? " has" : " have")
                            + " no promoted instance (no primary).";
            case OVERFILL ->
                    condition + subject + (isOne ? " overfills" : " overfill") + " another host.";
            case RESTART ->
                    condition
                            + subject
                            + (isOne ? " restarts" : " restart")
                            + (findings.stream().allMatch(it -> it.event() == HostScenario.LOST)
                                    ? " on healthy hosts."
                                    : ".");
            case STAY ->
                    "%s can NOT be emptied: %s %s there."
                            .formatted(
                                    String.join(", ", verbsByHosts.keySet()),
                                    subject,
                                    isOne ? "stays" : "stay");
        };
    }

    List<String> resources() {
        return findings.stream()
                .flatMap(it -> it.resources().stream())
                .map(InstanceName::base)
                .distinct()
                .toList();
    }

    private static String verb(HostScenario event) {
        return switch (event) {
            case DRAINED -> "is drained";
            case LOST -> "fails";
            case RETURNED -> "returns";
        };
    }

    /// Returns the cause, without a full stop.
    public String cause() {
        return findings.getFirst().cause();
    }

    public Optional<AuditFinding.Tried> fix() {
        return findings.getFirst().remedy();
    }
}
