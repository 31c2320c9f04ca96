package io.systole.host.driver;

import io.systole.control.guest.xen.XenDomain;
import io.systole.host.driver.HostSystem.RootProcess;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The `xl` processes that work on this host's domains at one moment. They show what `xl list` does not: which domains are being
/// sent, and which guests are about to get a new domain.
record XlProcesses(List<RootProcess> all) {
    private static final String SENDS = "migrate|save|remus";
    private static final String CREATES = "create|restore|migrate-receive";
    private static final Pattern SENDER = command(SENDS);
    private static final Pattern ANY = command(SENDS + "|" + CREATES);

    /// Matches the log of a domain, also after it has been rotated or deleted.
    private static final Pattern LOG =
            Pattern.compile("/xl-([^/]+)\\.log([.-]\\d+)?( \\(deleted\\))?$");

    private static Pattern command(String names) {
        return Pattern.compile("(^|[ /])xl( -\\S+)* (%s)( |$)".formatted(names));
    }

    static XlProcesses of(HostSystem host) throws IOException {
        return new XlProcesses(host.processes(ANY));
    }

    /// Returns the arguments of the processes that send or save a domain. Its name or id is among them.
    Stream<String> senderArguments() {
        return all.stream()
                .map(RootProcess::arguments)
                .filter(it -> SENDER.matcher(String.join(" ", it)).find())
                .flatMap(List::stream);
    }

    /// Returns the guests that a process watches. The `xl` that has created a domain stays as a daemon, to carry out `on_reboot`
    /// and `on_crash`, and exits when the guest is gone for good. Only the name of its log shows which guest that is.
    Stream<String> watchedGuests() {
        return all.stream()
                .flatMap(it -> it.output().stream())
                .flatMap(it -> LOG.matcher(it.toString()).results())
                .map(it -> XenDomain.guest(it.group(1)));
    }
}
