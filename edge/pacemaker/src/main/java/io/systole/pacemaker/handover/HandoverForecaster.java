package io.systole.pacemaker.handover;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.comparison.Plan;
import io.systole.control.comparison.PlanComparison;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import io.systole.scheduler.Scheduler;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/// Predicts the effect of changing the scheduler or the policy: plans the live CIB both ways, for the same time, and compares.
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
            // Leaving a failing scheduler must stay possible: all actions of the new one count as
            // differences.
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

    /// A careful administrator exchanges in maintenance mode, which would hide all differences until it ends.
    private static Element withoutMaintenanceMode(Element options) {
        return options.withChildren(
                options.children().stream()
                        .filter(child -> !child.attribute("name", "").equals("maintenance-mode"))
                        .map(HandoverForecaster::withoutMaintenanceMode)
                        .toList());
    }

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
