package io.systole.model;

import static io.systole.model.Commands.quoted;

/// The command-line tool of a hypervisor, for the commands that Systole advises an operator to run on a host. Each takes the name
/// of a domain, which may differ from the id of its resource.
public sealed interface GuestTool {
    /// Returns what starts a guest at the host's boot.
    String autostarter();

    String disableAutostart(String domain);

    String destroy(String domain);

    String resume(String domain);

    String restoreSavedImage(String domain);

    String discardSavedImage(String domain);

    /// Returns how to end a migration by hand, as a clause that follows "end that".
    String abortAdvice(NodeName source);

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

        @Override
        public String resume(String domain) {
            return program + " resume " + quoted(domain);
        }

        @Override
        public String restoreSavedImage(String domain) {
            return program + " start " + quoted(domain);
        }

        @Override
        public String discardSavedImage(String domain) {
            return program + " managedsave-remove " + quoted(domain);
        }

        @Override
        public String abortAdvice(NodeName source) {
            return "with `%s domjobabort DOMAIN` on %s".formatted(program, source);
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

        @Override
        public String resume(String domain) {
            return "xl unpause " + quoted(domain);
        }

        @Override
        public String restoreSavedImage(String domain) {
            return "xl restore %s && %s".formatted(savedImage(domain), discardSavedImage(domain));
        }

        @Override
        public String discardSavedImage(String domain) {
            return "rm " + savedImage(domain);
        }

        private static String savedImage(String domain) {
            return quoted("/var/lib/xen/save/" + domain);
        }

        @Override
        public String abortAdvice(NodeName source) {
            return "by killing its `xl migrate-receive` on the target, never the `xl migrate` on "
                    + source;
        }
    }
}
