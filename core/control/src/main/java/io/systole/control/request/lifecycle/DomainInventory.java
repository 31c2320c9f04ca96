package io.systole.control.request.lifecycle;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.Definition.Kind;
import io.systole.control.guest.definition.DomainFact;
import io.systole.control.guest.definition.DomainFact.Fact;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.model.GuestKind;
import io.systole.model.GuestTool;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the domains that the hypervisors of all hosts know, and fetches their definitions, for `systole add` and `systole edit`.
final class DomainInventory {
    /// The definition of a domain, and where it was found.
    ///
    /// @param home   the host that runs the domain, or else a host that has its definition
    /// @param file   the definition's path on `home`; empty for libvirt's own definition
    /// @param origin where the definition comes from, as the plan shows it
    record Found(Definition definition, NodeName home, String file, String origin) {}

    private final TargetHosts hosts;
    private final List<Guest> configured;

    /// What the hosts have reported: that a domain is defined, runs, is suspended, or is named in a file.
    private final List<DomainFact> listed = new ArrayList<>();

    /// By host, the definitions of the wanted domains.
    private final Map<NodeName, Map<Call, Reply>> texts;

    /// For each definition file of the cluster, the domain names that resource agents read in the hosts' copies of it.
    private final Map<String, List<String>> domainNamesByFile = new HashMap<>();

    /// Asks the hosts twice. First each host lists its domains, and the domain that it finds in each definition file of the
    /// cluster (`NAMED`). Then the hosts that know a wanted domain send its definition.
    ///
    /// @param wanted the domains whose definitions are fetched
    DomainInventory(TargetHosts hosts, List<String> wanted) {
        this.hosts = hosts;
        this.configured = hosts.guests();
        String files =
                configured.stream()
                        .map(it -> it.definition().orElse("") + "\n")
                        .collect(Collectors.joining());
        hosts.survey(new Call(Verb.LIST, /* subject= */ "", files))
                .forEach((host, reply) -> listed.addAll(DomainFact.parse(host, reply.text())));
        for (DomainFact it : listed)
            if (it.fact() == Fact.NAMED)
                domainNamesByFile
                        .computeIfAbsent(it.file(), _ -> new ArrayList<>())
                        .add(it.domain());
        // `XEN_FILE` is any file below /etc/xen that names the domain, even one unknown to the
        // cluster.
        List<DomainFact> facts =
                wanted.stream()
                        .flatMap(it -> about(it, Fact.DEFINED, Fact.RUNNING, Fact.XEN_FILE))
                        .toList();
        this.texts =
                hosts.read(
                        hosts.answering(),
                        host ->
                                facts.stream()
                                        .filter(it -> it.host().equals(host))
                                        .map(DomainInventory::call)
                                        .toList());
    }

    /// Returns the call that fetches the definition behind a fact: from its file, or else from libvirt.
    private static Call call(DomainFact it) {
        if (!it.file().isEmpty()) return new Call(Verb.READ, it.file());
        return new Call(it.fact() == Fact.RUNNING ? Verb.DUMP_LIVE : Verb.DUMP, it.domain());
    }

    /// Returns what the hosts have listed about the domain, limited to these kinds of fact.
    Stream<DomainFact> about(String domain, Fact... facts) {
        return listed.stream()
                .filter(it -> it.domain().equals(domain) && List.of(facts).contains(it.fact()));
    }

    /// Returns the resource that already manages the domain.
    Optional<String> owner(String domain) {
        return configured.stream()
                .filter(it -> domainsOf(it).anyMatch(domain::equals))
                .map(Guest::resource)
                .findFirst();
    }

    /// Returns the domains that the VM's agent looks for. There may be several, because the hosts' copies of its definition
    /// may differ. If no host has a copy, the name `""` stands for the missing file: the Xen agent then still looks for a
    /// domain, which it names after a parameter or the resource.
    private Stream<String> domainsOf(Guest vm) {
        return domainNamesByFile.getOrDefault(vm.definition().orElse(""), List.of("")).stream()
                .flatMap(it -> vm.kind().domain(vm.resource(), vm.parameters(), it).stream());
    }

    /// Returns the resource that uses this file as its definition.
    Optional<String> resourceUsing(String file) {
        return configured.stream()
                .filter(it -> it.definition().equals(Optional.of(file)))
                .map(Guest::resource)
                .findFirst();
    }

    /// Returns the host on which the guest runs.
    ///
    /// @throws VmFailure if the cluster can't safely adopt the guest: it runs twice, runs without Pacemaker, or is suspended
    Optional<NodeName> host(String domain) {
        List<NodeName> running =
                about(domain, Fact.RUNNING, Fact.XEN_RUNNING)
                        .map(DomainFact::host)
                        .distinct()
                        .toList();
        if (running.size() > 1)
            throw VmFailure.refusal(
                    "%s runs on %s. Wait for the end of its migration, or stop all copies but one."
                            .formatted(domain, NameList.and(running)));
        for (NodeName host : running)
            if (!CibValues.hasJoined(hosts.cluster.document(), host))
                throw VmFailure.refusal(
                        "%s runs on %s, where Pacemaker does not run: the cluster would start a second copy. Start Pacemaker there."
                                .formatted(domain, host));
        about(domain, Fact.SAVED)
                .findFirst()
                .ifPresent(it -> {
                    throw VmFailure.refusal(savedImage(it, !running.isEmpty()));
                });
        return running.stream().findFirst();
    }

    private static String savedImage(DomainFact saved, boolean isRunning) {
        GuestTool tool = GuestKind.ofFile(saved.file()).tool();
        if (isRunning)
            return "%s runs, but was also suspended to disk on %s. Resuming that image would damage its disks. Discard it there: %s"
                    .formatted(
                            saved.domain(), saved.host(), tool.discardSavedImage(saved.domain()));
        return "%s is suspended to disk on %s, and the cluster would boot it without that state. Resume it there: %s"
                .formatted(saved.domain(), saved.host(), tool.restoreSavedImage(saved.domain()));
    }

    /// @throws VmFailure if the guest was not found running, and a host has not answered
    void requireKnownState(String domain) {
        if (host(domain).isEmpty() && !hosts.unreachable().isEmpty())
            throw VmFailure.refusal(
                    "%s may run on %s (no answer), and the cluster would start a second copy. Add it with --stopped, and start it when you know that it does not run there."
                            .formatted(domain, NameList.or(hosts.unreachable())));
    }

    /// Returns the kind of definition to look for. It is an xl configuration if the domain runs under Xen without libvirt,
    /// or if libvirt does not know the domain.
    private Kind kindOf(String domain) {
        boolean isXen =
                (about(domain, Fact.XEN_RUNNING).findAny().isPresent()
                                && about(domain, Fact.RUNNING).findAny().isEmpty())
                        || about(domain, Fact.DEFINED).findAny().isEmpty();
        return isXen ? Kind.XEN : Kind.LIBVIRT;
    }

    /// Returns the domain's definition, preferably from the host that runs it.
    ///
    /// @throws VmFailure if there is none, or if several are eligible and differ
    Found find(String domain) {
        Optional<NodeName> running = host(domain);
        Kind kind = kindOf(domain);
        List<DomainFact> all = about(domain, kind.listedAs).toList();
        List<DomainFact> there =
                all.stream().filter(it -> running.equals(Optional.of(it.host()))).toList();
        List<Found> found =
                (there.isEmpty() ? all : there).stream().map(it -> read(kind, it)).toList();
        if (found.isEmpty())
            throw running.map(it ->
                            new VmFailure(
                                    VmFailure.Kind.NOT_FOUND,
                                    "%s runs on %s, but no file in /etc/xen names it. Give its definition with --file."
                                            .formatted(domain, it)))
                    .orElseGet(() -> unknown(domain));
        if (found.stream().map(it -> it.definition().text()).distinct().count() > 1)
            throw VmFailure.refusal(
                    "The definitions of %s differ: %s. Give the right one with --file."
                            .formatted(
                                    domain,
                                    NameList.and(found.stream().map(Found::origin).toList())));
        return found.getFirst();
    }

    private Found read(Kind kind, DomainFact it) {
        boolean isFile = !it.file().isEmpty();
        String origin = "%s on %s".formatted(isFile ? it.file() : "libvirt", it.host());
        return new Found(
                DefinitionLoader.parse(kind, text(it), isFile ? it.file() : origin),
                it.host(),
                it.file(),
                origin);
    }

    private String text(DomainFact it) {
        return TargetHosts.reply(texts, it.host(), call(it)).text();
    }

    /// Returns the XML of the guest, if it runs under libvirt.
    Optional<Definition> guest(String domain) {
        return about(domain, Fact.RUNNING)
                .findFirst()
                .map(it -> DefinitionLoader.ofGuest(text(it), domain));
    }

    private VmFailure unknown(String domain) {
        List<String> unmanaged =
                listed.stream()
                        .map(DomainFact::domain)
                        .distinct()
                        .filter(it -> owner(it).isEmpty())
                        .toList();
        String otherwise =
                unmanaged.isEmpty()
                        ? "--file takes a definition."
                        : "Not in the cluster yet: %s.".formatted(NameList.and(unmanaged));
        return new VmFailure(
                VmFailure.Kind.NOT_FOUND,
                "There is no domain '%s' on %s. %s"
                        .formatted(
                                domain,
                                NameList.or(hosts.answering()),
                                NameLookup.guess(domain, unmanaged, otherwise)));
    }
}
