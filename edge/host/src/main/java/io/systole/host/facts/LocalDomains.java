package io.systole.host.facts;

import io.systole.control.facts.StrayFinder.State;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.xen.XenDomain;
import io.systole.host.files.LibvirtRunDirectory;
import io.systole.host.xen.Xl;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Lists the domains of libvirt and Xen on this host, with their states.
///
/// @param root the root of the file system
record LocalDomains(Programs programs, Xl xl, Path root) {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final String SEPARATOR = "/";

    /// Returns the states by domain name. Only the hypervisors of these guests are queried.
    Map<String, State> list(Collection<Guest> guests) throws IOException {
        var domains = new HashMap<String, State>();
        if (guests.stream().anyMatch(Guest::isXen))
            for (XenDomain it : xl.list())
                if (it.state() != XenDomain.State.ENDED)
                    domains.put(
                            it.name(),
                            it.state() == XenDomain.State.RUNNING ? State.RUNNING : State.PAUSED);
        for (String uri :
                guests.stream()
                        .filter(it -> !it.isXen())
                        .map(Guest::libvirtUri)
                        .distinct()
                        .toList())
            // Skip a remote hypervisor: every host would report its domains as its own.
            if (uri.matches("\\w+(\\+unix)?:///(system)?")
                    && LibvirtRunDirectory.of(root, uri).mayHaveGuests())
                domains.putAll(ofLibvirt(uri));
        return domains;
    }

    /// Lists the paused domains first, then all. In the other order, a paused domain that ends in between would seem to run.
    private Map<String, State> ofLibvirt(String uri) throws IOException {
        String lists = "list --name --state-paused; echo %s; list --name".formatted(SEPARATOR);
        Programs.Result answer;
        try {
            answer = programs.run(LIMIT, List.of("virsh", "--readonly", "--connect", uri, lists));
        } catch (ToolException failure) {
            // For example on a host that only votes for the quorum.
            if (failure.reason() == ToolException.Reason.NOT_INSTALLED) return Map.of();
            throw new IOException("virsh does not answer", failure);
        }
        List<String> lines = answer.output().lines().toList();
        int middle = lines.indexOf(SEPARATOR);
        if (answer.exitCode() != 0 || middle < 0 || answer.errors().contains("error:"))
            throw new IOException(
                    "virsh: " + answer.errors().lines().findFirst().orElse("no list"));
        var domains = new HashMap<String, State>();
        for (String name : lines.subList(middle + 1, lines.size()))
            if (!name.isEmpty())
                domains.put(
                        name,
                        lines.subList(0, middle).contains(name) ? State.PAUSED : State.RUNNING);
        return domains;
    }
}
