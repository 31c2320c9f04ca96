package io.systole.host.driver;

import io.systole.host.protocol.HypervisorLoad;
import java.io.IOException;
import java.util.Map;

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
    public HypervisorLoad load(Map<String, String> resources) throws IOException {
        return new Xl(host).load(resources);
    }
}
