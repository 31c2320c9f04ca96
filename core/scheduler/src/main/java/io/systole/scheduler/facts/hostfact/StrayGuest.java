package io.systole.scheduler.facts.hostfact;

import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes to an operator a stray guest: a VM that a hypervisor runs outside the cluster's control.
///
/// @param hosts    the hosts that report the guest
/// @param recorded the host on which the histories show the VM running, if that differs from the only host that reports the guest
/// @param isHidden whether the resource agent on one of the hosts can't find the guest, so that probes miss it
/// @param stop     the command that ends the guest at once, on the host where the command is run
public record StrayGuest(
        String resource,
        List<NodeName> hosts,
        Optional<NodeName> recorded,
        boolean isHidden,
        String stop) {

    public StrayGuest {
        hosts = List.copyOf(hosts);
    }

    /// Whether the VM runs on two hosts. The recorded host counts without a report: it may lack `systoled`, and the VM's monitor
    /// confirms that the VM runs there.
    public boolean runsTwice() {
        return hosts.size() > 1 || recorded.isPresent();
    }

    /// Returns the problem as a clause without a subject, such as "runs twice, on kvm1 and kvm2".
    public String finding() {
        if (hosts.size() > 1) return "runs twice, on " + NameList.and(hosts);
        if (recorded.isPresent())
            return "seems to run twice: on %s, and by the cluster's records on %s"
                    .formatted(hosts.getFirst(), recorded.get());
        return isHidden
                ? "runs on %s, where its agent can't find it".formatted(hosts.getFirst())
                : "runs on %s, where the cluster has not started it".formatted(hosts.getFirst());
    }

    /// Returns the next step, in lower case and without a full stop. An agent looks for the domain that the VM's definition
    /// on its host names, so the right definition lets it find a hidden guest.
    public String remedy() {
        if (runsTwice())
            return "end the wrong copy at once, with `%s` on its host: two can ruin its disks"
                    .formatted(stop);
        return isHidden
                ? "put its definition on %s".formatted(hosts.getFirst())
                : "unless the cluster takes it over by itself, shut it down on %s, or run `systole cleanup %s` to have it probed"
                        .formatted(hosts.getFirst(), resource);
    }

    /// Returns the remedy as a sentence.
    public String advice() {
        return asUncertainVm().advice();
    }

    /// Describes the guest as a VM in doubt, because the scheduler likewise neither starts nor stops it. The advice for a
    /// hidden guest also covers a false report, which a stop of `systoled` withdraws.
    public UncertainVm asUncertainVm() {
        NodeName host = recorded.orElse(hosts.getFirst());
        String hiddenGuestAdvice =
                "; the cluster then takes it over without a restart. If it does not run there, stop systoled on %s"
                        .formatted(host);
        return new UncertainVm(
                resource,
                host,
                /* source= */ Stream.concat(hosts.stream(), recorded.stream())
                        .filter(it -> !it.equals(host))
                        .findFirst(),
                /* fact= */ "it " + finding(),
                /* cause= */ Optional.empty(),
                /* remedy= */ isHidden && !runsTwice() ? remedy() + hiddenGuestAdvice : remedy(),
                /* firstStep= */ remedy(),
                effectOfCleanUp(),
                /* endsByItself= */ false);
    }

    private UncertainVm.CleanUp effectOfCleanUp() {
        // The probes would find both guests, and the VM would be restarted.
        if (runsTwice()) return UncertainVm.CleanUp.RESTARTS;
        // The probes would miss a hidden guest, so only the host's report would prevent a second
        // start.
        return isHidden ? UncertainVm.CleanUp.LEAVES_REPORT : UncertainVm.CleanUp.HARMLESS;
    }
}
