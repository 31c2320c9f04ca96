package io.systole.control.request.service;

import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// What a [ServiceSupervisor] asks of its host, real or simulated. Whatever may wait for a guest runs in the background.
public interface ServiceHost {
    /// Work that has begun, and ends within a time limit.
    @FunctionalInterface
    interface Pending<T> {
        /// Returns empty until it has ended.
        Optional<T> result();
    }

    Pending<CheckResult> attempt(String vm, String spec);

    Pending<GuestCondition> examine(String vm);

    /// Makes the hypervisors of these VMs report reboots from now on. Repeat it, because they may have been restarted.
    void watchReboots(List<String> vms);

    /// Powers a guest off if its agent is stopping it.
    ///
    /// @param diskRequests if present, only a guest that still has this [GuestCondition#diskRequests] is powered off
    /// @return whether that was done
    Pending<Reported<Boolean>> powerOff(String vm, OptionalLong diskRequests);

    /// Returns the programs that `command:NAME` can run here.
    List<String> commands();

    /// Returns the reports of all hosts.
    Map<NodeName, ServiceReport> reports() throws IOException;

    void publish(ServiceReport report) throws IOException;
}
