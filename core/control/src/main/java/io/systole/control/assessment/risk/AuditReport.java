package io.systole.control.assessment.risk;

import io.systole.simulator.audit.Audit;
import java.util.List;

/// What `systole audit` reports of the [Assessment] of a saved CIB.
///
/// @param audit  the simulated drains, losses and returns, without the findings that are accepted
/// @param others the dangers, warnings and accepted risks that `audit` does not have
public record AuditReport(Protection protection, Audit audit, List<Finding> others) {

    public List<Finding> dangers() {
        return others.stream().filter(it -> it.severity() == Finding.Severity.DANGER).toList();
    }

    /// Returns the warnings, then the accepted risks.
    public List<Finding> warnings() {
        return others.subList(dangers().size(), others.size());
    }

    /// An audit that has simulated nothing is not passed.
    public boolean isPassed() {
        return !audit.trials().isEmpty() && audit.findings().isEmpty() && dangers().isEmpty();
    }
}
