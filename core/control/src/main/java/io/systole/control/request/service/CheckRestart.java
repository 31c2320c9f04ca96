package io.systole.control.request.service;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.control.cluster.workflow.AutomaticRestarts;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.GuestLosses;
import io.systole.control.request.change.RestartResource;
import io.systole.model.InstanceName;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.Optional;

/// The restart of a VM whose check fails. It uses the plan of `systole restart`. Because it is unattended, a warning also prevents it.
sealed interface CheckRestart {
    record Planned(Element changed) implements CheckRestart {}

    /// @param reason a clause
    record Refused(String reason) implements CheckRestart {}

    /// @param cluster with the hosts' reports
    static CheckRestart plan(Snapshot cluster, String vm, String reason) {

        var request = new RestartResource(vm);
        var plan = ChangePlan.of(cluster, request, Optional.of(reason), /* isForced= */ false);
        if (cluster.reports().attributes().error().isPresent()
                || plan.refusal(request, /* isForced= */ false).isPresent()
                || new GuestLosses(plan).warnings().findAny().isPresent())
            return new Refused(
                    "`systole restart %s --plan` has a refusal or a warning".formatted(vm));
        if (!new UnfinishedMigrations(cluster).endangers(plan.changed()).isEmpty())
            return new Refused("that would break a migration");
        Element started = plan.atRest().document();
        for (Outage it : plan.outages())
            if (ActiveOnHost.hosts(started, InstanceName.base(it.resource())).isEmpty())
                return new Refused(it.resource() + " would not start again");
        return new Planned(AutomaticRestarts.with(plan.changed(), vm, cluster.now()));
    }
}
