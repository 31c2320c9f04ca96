package io.systole.pacemaker.handover;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.past.comparison.Plan;
import io.systole.control.past.comparison.PlanComparison;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import io.systole.scheduler.Scheduler;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/// Predicts the effect of changing the scheduler or the policy: computes the plans before and after the change, from the same
/// live CIB and time, and compares them.
public final class HandoverForecaster {
    private final PacemakerTools cluster;
    private final Function<Element, Optional<Element>> stock;
    private final InstantSource clock;

    /// @param stock returns the transition graph of Pacemaker's own scheduler for a CIB, or empty if that fails
    public HandoverForecaster(
            PacemakerTools cluster,
            Function<Element, Optional<Element>> stock,
            InstantSource clock) {
        this.cluster = cluster;
        this.stock = stock;
        this.clock = clock;
    }

    HandoverForecast forecast(PlanSource before, PlanSource after) throws ToolException {
        Instant now = clock.instant();
        Element document =
                cluster.document()
                        .changingChild(
                                "configuration",
                                it ->
                                        it.changingChild(
                                                "crm_config",
                                                HandoverForecaster::withoutMaintenanceMode))
                        .with("execution-date", Long.toString(now.getEpochSecond()));
        PlanSource compared = before;
        Plan present;
        try {
            present = plan(before, document, now);
        } catch (ToolException noPlan) {
            // It must be possible to replace a scheduler that fails. Its plan counts as empty, so
            // every action of the new scheduler is a difference.
            compared = new PlanSource.Failed(before);
            present = Plan.NOTHING;
        }
        try {
            return new HandoverForecast.Compared(
                    compared, after, PlanComparison.of(present, plan(after, document, now)));
        } catch (ToolException noPlan) {
            return new HandoverForecast.NoPlan(after, noPlan.getMessage());
        }
    }

    /// Removes the option `maintenance-mode`. An administrator may set it for the exchange, and it would hide all differences.
    private static Element withoutMaintenanceMode(Element options) {
        return options.withChildren(
                options.children().stream()
                        .filter(child -> !child.attribute("name", "").equals("maintenance-mode"))
                        .map(HandoverForecaster::withoutMaintenanceMode)
                        .toList());
    }

    /// Returns the plan of one scheduler. A `Running` daemon, such as the version before an upgrade, can't be asked for
    /// one. Its plan counts as empty, so every action of the new scheduler is reported as a difference.
    ///
    /// @throws ToolException if there is no plan. Its message is shown after "SCHEDULER can't plan for this cluster: "
    private Plan plan(PlanSource source, Element document, Instant now) throws ToolException {
        return switch (source) {
            case PlanSource.Running _, PlanSource.Failed _ -> Plan.NOTHING;
            case PlanSource.Systole(var policy) -> systolePlan(document, now, policy);
            case PlanSource.Stock _ ->
                    stock.apply(document)
                            .map(Plan::ofGraph)
                            .orElseThrow(() ->
                                    new ToolException(
                                            Reason.FAILED,
                                            "`crm_simulate --live-check --run` explains why."));
        };
    }

    private Plan systolePlan(Element document, Instant now, Policy policy) throws ToolException {
        var refusals = CibReader.refusals(document, "the CIB");
        if (!refusals.isEmpty())
            throw new ToolException(Reason.INVALID, refusals.getFirst().what());
        var version = cluster.installedVersion().orElseGet(() -> CibReader.pacemakerOf(document));
        try {
            return Plan.of(
                    Scheduler.scheduleLive(CibReader.fromTree(document, version), now, policy));
        } catch (RuntimeException | StackOverflowError bug) {
            throw new ToolException(
                    Reason.FAILED,
                    "it failed (%s). Please report it with the archive of `systole report`."
                            .formatted(bug));
        }
    }
}
