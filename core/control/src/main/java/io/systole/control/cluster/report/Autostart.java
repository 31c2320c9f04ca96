package io.systole.control.cluster.report;

import io.systole.model.ForeignText;
import io.systole.model.GuestKind;
import io.systole.model.GuestTool;
import io.systole.model.NodeName;

/// A precheck finding: a host starts a VM at boot, outside the cluster's control.
///
/// @param file the link or definition that makes it do so
public record Autostart(String resource, NodeName host, String file) {

    public Autostart {
        file = ForeignText.plain(file);
    }

    private GuestTool tool() {
        return GuestKind.ofFile(file).tool();
    }

    /// Returns the finding as a clause.
    public String describe() {
        return "%s starts %s at each boot, by %s, wherever else it runs"
                .formatted(host, resource, tool().autostarter());
    }

    /// Returns the command that disables the autostart, to be run on the host.
    public String command() {
        // The file is named after the domain: `/etc/libvirt/qemu/autostart/web.xml` gives `web`.
        return tool().disableAutostart(file.replaceAll(".*/|\\.xml$", ""));
    }
}
