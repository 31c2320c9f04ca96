package io.systole.model;

import static io.systole.model.Commands.quoted;

/// The command-line tool of a hypervisor, for the commands that Systole advises an operator to run on a host. Each takes the name
/// of a domain, which may differ from the id of its resource.
public sealed interface GuestTool {
    /// Returns what starts a guest at the host's boot.
    String autostarter();

    String disableAutostart(String domain);

    String destroy(String domain);

    /// @param program `virsh` with its options
    record Virsh(String program) implements GuestTool {
        @Override
        public String autostarter() {
            return "libvirt's autostart";
        }

        @Override
        public String disableAutostart(String domain) {
            return program + " autostart --disable " + quoted(domain);
        }

        @Override
        public String destroy(String domain) {
            return program + " destroy " + quoted(domain);
        }
    }

    record Xl() implements GuestTool {
        @Override
        public String autostarter() {
            return "xendomains";
        }

        @Override
        public String disableAutostart(String domain) {
            return "systemctl disable xendomains";
        }

        @Override
        public String destroy(String domain) {
            return "xl destroy " + quoted(domain);
        }
    }
}
