package io.systole.hosts.domain;

import static io.systole.hosts.cluster.Await.atMost;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.ConfigurationPart.together;
import static java.util.stream.Collectors.joining;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The textbook cluster with libvirt and `systoled` on each host, also after a reboot.
public final class DomainCluster implements AutoCloseable {
    /// Where `add` keeps definitions.
    public static final String DEFINITIONS = "/etc/libvirt/cluster";

    /// How long a test lets Systole work in the background. The test then continues either way, so that the guests decide the result.
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    /// The guests ignore a request to shut down, and libvirt can't know that `/vms` is the same everywhere.
    public static final String PARAMETERS =
            "--param force_stop=true --param migration_transport=tcp --param migrate_options=--unsafe";

    private final Cluster cluster;
    private final Map<Host, DaemonStarter> daemons = new LinkedHashMap<>();
    private final Map<Host, CommandLine> commandLines = new LinkedHashMap<>();

    private DomainCluster(Cluster cluster) {
        this.cluster = cluster;
    }

    public static DomainCluster start(String... hosts) throws IOException {
        var started = new DomainCluster(ClusterSetup.textbook(hosts).start());
        try {
            started.startDaemons();
            return started;
        } catch (RuntimeException | AssertionError e) {
            started.close();
            throw e;
        }
    }

    private void startDaemons() {
        for (Host host : hosts()) {
            host.enableLibvirt();
            daemons.put(host, new DaemonStarter(host));
            commandLines.put(host, CommandLine.on(host));
        }
        untilDaemonsAreReady();
    }

    public Cluster cluster() {
        return cluster;
    }

    public List<Host> hosts() {
        return cluster.hosts();
    }

    public Host host(String name) {
        return cluster.host(name);
    }

    /// The first host that is on.
    public Host anyHost() {
        return hosts().stream().filter(Host::isOn).findFirst().orElseThrow();
    }

    public WritingGuest define(String name, Host host) {
        return WritingGuest.define(cluster, name, host);
    }

    /// `systole add`
    public void add(WritingGuest... guests) {
        String names = Stream.of(guests).map(WritingGuest::name).collect(joining(" "));
        systole("add %s %s".formatted(names, PARAMETERS)).expectSuccess();
    }

    /// Puts a guest under the cluster's control as the manuals of `pcs` say: its XML is copied to each host, libvirt forgets it,
    /// and a resource names the file.
    public void addLikePcs(WritingGuest guest) {
        String name = guest.name();
        guest.host()
                .run(
                        "virsh dumpxml --inactive %1$s >/shared/%1$s.xml && virsh undefine --keep-nvram --keep-tpm %1$s"
                                .formatted(name));
        for (Host host : hosts())
            host.run("install -D -m 600 /shared/%s.xml %s".formatted(name, guest.definition()));
        String primitive =
                domain(name)
                        .withParameter("config", guest.definition())
                        .withParameter("force_stop", "true")
                        .xml()
                        .replace("provider=\"systole\"", "provider=\"heartbeat\"");
        cluster.add(
                new ConfigurationPart("resources", primitive, List.of()),
                order("storage-clone", name),
                together(name, "storage-clone"));
    }

    /// @param arguments what follows `systole`, on the first host that is on
    public Command systole(String arguments) {
        return commandLine(anyHost()).type(arguments);
    }

    public CommandLine commandLine(Host host) {
        return commandLines.computeIfAbsent(host, CommandLine::on);
    }

    /// Repeats a question until the answer is the wanted one, and fails with the last answer.
    public void untilAnswers(String arguments, String what, Predicate<String> wanted) {
        var last = new StringBuilder();
        try {
            until(
                    "`%s` %s".formatted(arguments, what),
                    Duration.ofSeconds(1),
                    () -> {
                        last.replace(0, last.length(), systole(arguments).output());
                        return wanted.test(last.toString());
                    });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ". It says:\n" + last, e);
        }
    }

    public void untilProtected() {
        untilAnswers("status", "says Protected", it -> it.startsWith("Protected"));
    }

    public void untilAtRisk(WritingGuest guest) {
        untilAnswers(
                "status",
                "says At risk, for " + guest,
                it -> it.startsWith("At risk") && it.split("\n\n", 2)[0].contains(guest.name()));
    }

    /// Whether the definition on each host that is on has this image as the guest's disk, and the CIB does not call it outdated.
    public boolean hasFollowed(WritingGuest guest, String image) {
        return hosts().stream()
                        .filter(Host::isOn)
                        .allMatch(host -> guest.definedImage(host).equals(image))
                && outdatedDisks(anyHost(), guest).isEmpty();
    }

    /// Gives Systole the time for `hasFollowed`.
    public void allowToFollow(WritingGuest guest, String image) {
        atMost(PATIENCE, () -> hasFollowed(guest, image));
    }

    /// What the CIB of this host notes about disks that the guest has left; empty if nothing.
    public String outdatedDisks(Host host, WritingGuest guest) {
        Command note =
                host.attempt(
                        "timeout 5 cibadmin --query --local --xpath \"//primitive[@id='%s']//nvpair[@name='systole-outdated-disks']\""
                                .formatted(guest));
        return note.succeeded() ? note.output() : "";
    }

    /// `systole edit --file`, with this host's copy of the definition and another image as the guest's disk.
    public Command editDisk(Host host, WritingGuest guest, String image) {
        host.write("/run/edited.xml", DomainText.withImage(guest.definitionOn(host), image));
        return commandLine(host).type("edit %s --file /run/edited.xml --yes".formatted(guest));
    }

    /// Cuts the power of a host, and waits until it has been fenced.
    public void lose(Host host) {
        int fencings = cluster.power().fencings().size();
        host.cutPower();
        until(host + " is fenced", () -> cluster.power().fencings().size() > fencings);
    }

    /// Waits until all hosts are on and members, and the cluster is idle.
    public void untilWhole() {
        until("all hosts are on", () -> hosts().stream().allMatch(Host::isOn));
        cluster.untilComplete();
        untilDaemonsAreReady();
        cluster.untilIdle();
    }

    /// From its next boot on, the host has no `systoled`.
    public void disableDaemon(Host host) {
        daemons.computeIfAbsent(host, DaemonStarter::new).setEnabled(false);
    }

    /// Ends `disableDaemon`, at once.
    public void enableDaemon(Host host) {
        daemons.computeIfAbsent(host, DaemonStarter::new).setEnabled(true);
    }

    private void untilDaemonsAreReady() {
        daemons.forEach((host, daemon) -> until("systoled is ready on " + host, daemon::isReady));
    }

    @Override
    public void close() throws IOException {
        daemons.values().forEach(DaemonStarter::close);
        cluster.close();
    }
}
