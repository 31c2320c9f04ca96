package io.systole.pacemaker.handover;

import io.systole.control.past.comparison.PlanDifference;
import io.systole.model.Policy;
import io.systole.pacemaker.handover.HandoverResult.Refused;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.util.Optional;
import java.util.function.Consumer;

/// Prepares a cluster for leaving the policy `continuity`. Pacemaker's rules would interrupt a resource whose history still has
/// an old failed migration. So such resources are refreshed first: their histories are deleted, and they are probed again.
record ContinuityExit(
        PacemakerTools cluster,
        HandoverForecaster forecaster,
        HandoverWait waiting,
        Consumer<String> progress) {
    /// How many seconds the hosts get to probe the refreshed resources.
    private static final int PROBE_SECONDS = 20;

    /// Refreshes the resources that the change of policy would disturb. Returns a refusal if it would still disturb one, or
    /// else empty.
    Optional<HandoverResult> prepare() throws ToolException {
        HandoverForecast first = forecastExit();
        if (!first.needsConsent()) {
            progress.accept(first.text());
            return Optional.empty();
        }
        // The difference may be due to a running transition, and end with it.
        if (waiting.isTrueWithin(PROBE_SECONDS, () -> !forecastExit().needsConsent()))
            return Optional.empty();
        for (PlanDifference difference : forecastExit().differences()) {
            if (!difference.concernsResource()) continue;
            progress.accept("Probing %s again.".formatted(difference.subject()));
            cluster.refresh(difference.subject());
        }
        // Until its probes return, a resource seems stopped, and any scheduler would start it, so
        // the plans would not differ. So first wait until Pacemaker's scheduler (Stock) has nothing
        // to do. Running serves as the empty plan to compare with.
        boolean isIdle =
                waiting.isTrueWithin(
                        PROBE_SECONDS,
                        () ->
                                forecaster
                                        .forecast(new PlanSource.Running(), new PlanSource.Stock())
                                        .isSame());
        HandoverForecast forecast = forecastExit();
        if (isIdle && !forecast.needsConsent()) return Optional.empty();
        return Optional.of(
                new Refused(
                        forecast.needsConsent()
                                ? forecast.text()
                                : "The cluster has not become idle.",
                        "End the cause first (a host on standby, for example), or accept it: `systole scheduler policy pacemaker --yes`."));
    }

    /// Forecasts the change for Pacemaker's scheduler and for Systole's, because either may decide until all hosts are exchanged.
    private HandoverForecast forecastExit() throws ToolException {
        var continuity = new PlanSource.Systole(Policy.CONTINUITY);
        HandoverForecast stock = forecaster.forecast(continuity, new PlanSource.Stock());
        if (stock.needsConsent()) return stock;
        HandoverForecast systole =
                forecaster.forecast(continuity, new PlanSource.Systole(Policy.PACEMAKER));
        return systole.isSame() ? stock : systole;
    }
}
