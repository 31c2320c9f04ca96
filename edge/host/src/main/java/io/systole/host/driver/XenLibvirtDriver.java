package io.systole.host.driver;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.facts.GuestNeeds;
import io.systole.host.protocol.HypervisorLoad;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The [GuestDriver] for Xen by libvirt. libvirt can neither report nor abort Xen's migrations, and has no statistics of all
/// domains. The load therefore comes from `xl`, which shows these guests too.
final class XenLibvirtDriver extends LibvirtDriver {

    XenLibvirtDriver(HostSystem host, String uri, LibvirtGuests guests) {
        super(host, uri, guests);
    }

    @Override
    boolean shutsOffToReboot() {
        return true;
    }

    @Override
    public Optional<Offer> offer() throws IOException {
        return Optional.of(new Xl(host).offer());
    }

    @Override
    public Map<String, GuestNeeds> needs(Map<String, Definition> definitions) throws IOException {
        var needs = new HashMap<String, GuestNeeds>();
        settledDomains(definitions.keySet())
                .forEach((name, xml) ->
                        needs.put(
                                name,
                                new GuestNeeds(
                                        xml.attribute("id", ""),
                                        new GuestNeeds.HostProcessor(
                                                xml.child("cpu")
                                                        .map(CpuMap::disabled)
                                                        .orElse(List.of())),
                                        /* machine= */ "")));
        return needs;
    }

    @Override
    public HypervisorLoad load(Map<String, String> resources) throws IOException {
        return new Xl(host).load(resources);
    }

    @Override
    public Optional<Instant> bootedBefore(String domain) throws IOException {
        return new Xl(host).createdBefore(domain);
    }
}
