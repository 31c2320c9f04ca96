package io.systole.host.facts;

import io.systole.cib.status.HostFact.DomainState;
import io.systole.control.guest.facts.GuestName;
import io.systole.control.guest.facts.StrayFinder;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.xen.XenDomain;
import io.systole.control.guest.xen.XenDomain.State;
import io.systole.host.protocol.ListedDomain;
import io.systole.model.GuestCapability;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One answer of this host's hypervisors, in the terms of the classes that find host facts.
final class DomainListing {
    static final DomainListing EMPTY = new DomainListing(List.of());

    private final Map<String, ListedDomain> byName = new HashMap<>();

    DomainListing(List<ListedDomain> domains) {
        // Two drivers may list the same domain of Xen.
        for (ListedDomain domain : domains)
            byName.merge(
                    domain.name(),
                    domain,
                    (first, second) -> second.resource().isPresent() ? second : first);
    }

    /// Returns the states of the domains that have not ended, by domain name.
    Map<String, StrayFinder.State> existing() {
        var states = new HashMap<String, StrayFinder.State>();
        for (ListedDomain it : byName.values())
            switch (it.state()) {
                case RUNNING -> states.put(it.name(), StrayFinder.State.RUNNING);
                case PAUSED, SUSPENDED -> states.put(it.name(), StrayFinder.State.PAUSED);
                case ENDED -> {}
            }
        return states;
    }

    /// Returns whether a domain has ended since the earlier listing. It will soon be gone, or back from a reboot.
    boolean hasEndedSince(DomainListing earlier) {
        return byName.keySet().stream().anyMatch(it -> hasEnded(it) && !earlier.hasEnded(it));
    }

    private boolean hasEnded(String name) {
        ListedDomain domain = byName.get(name);
        return domain != null && domain.state() == State.ENDED;
    }

    /// Returns the state of each VM's domain, by VM. A VM whose state is not certain is left out.
    Map<String, DomainState> states(Map<Guest, GuestName> names) {
        var states = new LinkedHashMap<String, DomainState>();
        names.forEach((vm, name) -> {
            if (!name.isHidden() && isListed(vm))
                state(name.domain()).ifPresent(it -> states.put(vm.resource(), it));
        });
        return states;
    }

    /// Whether the root helper asks the VM's hypervisor. It ignores a VM whose definition has a relative path.
    private static boolean isListed(Guest vm) {
        return vm.kind().has(GuestCapability.NOTICED_CRASH)
                && vm.definition().orElse("").startsWith("/");
    }

    private Optional<DomainState> state(String name) {
        ListedDomain domain = byName.get(name);
        // `xl` gives the domain its name back if the target refuses the guest.
        if (domain == null)
            return Optional.of(DomainState.ABSENT)
                    .filter(_ -> !byName.containsKey(XenDomain.migratedAway(name)));
        return switch (domain.migration()) {
            case OUTGOING -> Optional.of(DomainState.SENDING);
            case INCOMPLETE -> Optional.of(DomainState.INCOMPLETE);
            case UNKNOWN -> Optional.empty();
            case NONE ->
                    switch (domain.state()) {
                        case RUNNING -> Optional.of(DomainState.RUNNING);
                        case PAUSED -> Optional.of(DomainState.PAUSED);
                        case SUSPENDED, ENDED -> Optional.empty();
                    };
        };
    }
}
