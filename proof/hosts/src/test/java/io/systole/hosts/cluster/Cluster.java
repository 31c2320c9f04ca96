package io.systole.hosts.cluster;

import static io.systole.hosts.cluster.Await.until;
import static java.util.stream.Collectors.joining;

import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import io.systole.hosts.machine.PowerSwitch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Pacemaker cluster on its own hosts. `ClusterSetup` starts one.
///
/// Changes are made with Pacemaker's tools, as an administrator would make them.
public final class Cluster implements AutoCloseable {
    /// How long the document must stay unchanged, with no operation pending, before the cluster counts as idle.
    private static final Duration QUIET = Duration.ofSeconds(3);

    /// The time between queries of the document. Five a second would cost more than an idle cluster does.
    private static final Duration QUERIES = Duration.ofSeconds(1);

    private final Hosts hosts;
    private final PowerSwitch power;
    private final Path records;
    private final boolean isTextbook;

    Cluster(Hosts hosts, PowerSwitch power, Path records, boolean isTextbook) {
        this.isTextbook = isTextbook;
        this.records = records;
        this.hosts = hosts;
        this.power = power;
    }

    public List<Host> hosts() {
        return hosts.all();
    }

    public Host host(String name) {
        return hosts.named(name);
    }

    public Process startOutside(String... words) throws IOException {
        return hosts.startOutside(words);
    }

    /// Boots a machine on the hosts' network that is not in the cluster.
    public Host bootOutsider(String name) {
        Host host = hosts.bootOutsider(name);
        host.receive(Path.of(Cluster.class.getResource("/disk").getPath()), "/");
        return host;
    }

    public PowerSwitch power() {
        return power;
    }

    public Path shared() {
        return hosts.shared();
    }

    /// Adds resources and constraints in one change, and waits until the cluster is idle.
    public void add(ConfigurationPart... parts) {
        var all = new ArrayList<>(List.of(parts));
        for (ConfigurationPart part : parts) {
            if (isTextbook && !part.guests().isEmpty()) all.addAll(Textbook.needsOf(part.id()));
            part.guests().forEach(guest -> anyHost().run("make-guest " + guest));
        }
        String sections =
                Stream.of("crm_config", "resources", "constraints")
                        .map(section ->
                                "<%1$s>%2$s</%1$s>"
                                        .formatted(section, ConfigurationPart.xml(section, all)))
                        .collect(joining("", "<configuration>", "</configuration>"));
        write("change.xml", sections);
        anyHost().run("cibadmin --modify --allow-create --xml-file /shared/change.xml");
        untilIdle();
    }

    /// Removes what `add` has added.
    public void remove(ConfigurationPart... parts) {
        for (ConfigurationPart part : parts) {
            write("change.xml", part.xml());
            anyHost()
                    .run(
                            "cibadmin --delete --xml-file /shared/change.xml --scope "
                                    + part.section());
        }
    }

    /// Puts a host in standby, so that the cluster drains it.
    public void standby(Host host) {
        anyHost().run("crm_standby --node %s --update on".formatted(host));
    }

    public void endStandby(Host host) {
        anyHost().run("crm_standby --node %s --update off".formatted(host));
    }

    public boolean isOnStandby(Host host) {
        return document().isOnStandby(host.name());
    }

    /// Makes a resource prefer this host, with the constraint that `crm_resource --move` makes.
    public void move(String resource, Host to) {
        anyHost()
                .run(
                        "cibadmin --modify --allow-create --scope constraints --xml-text \"<rsc_location id='cli-prefer-%1$s' rsc='%1$s' node='%2$s' score='INFINITY'/>\""
                                .formatted(resource, to));
    }

    /// Bans a resource from this host, with the constraint that `crm_resource --ban` makes.
    public void ban(String resource, Host from) {
        anyHost()
                .run(
                        "cibadmin --modify --allow-create --scope constraints --xml-text \"<rsc_location id='cli-ban-%1$s-on-%2$s' rsc='%1$s' node='%2$s' score='-INFINITY'/>\""
                                .formatted(resource, from));
    }

    /// Removes the constraints of `move` and `ban`.
    public void clearConstraints() {
        anyHost()
                .attempt(
                        "cibadmin --delete-all --force --xpath \"//rsc_location[starts-with(@id,'cli-')]\"");
    }

    /// Stops a resource by its target role.
    public void disable(String resource) {
        anyHost()
                .run(
                        "crm_resource --meta --resource %s --set-parameter target-role --parameter-value Stopped"
                                .formatted(resource));
    }

    /// Sets a parameter of a resource's agent.
    public void setParameter(String resource, String name, String value) {
        anyHost()
                .run(
                        "crm_resource --resource %s --set-parameter %s --parameter-value %s"
                                .formatted(resource, name, value));
    }

    public void enable(String resource) {
        anyHost()
                .run(
                        "crm_resource --meta --resource %s --delete-parameter target-role"
                                .formatted(resource));
    }

    /// Ends Pacemaker and Corosync in good order, and switches the host off.
    public void shutDown(Host host) {
        for (String daemon : List.of("pacemakerd", "corosync"))
            host.run("kill $(pidof %1$s); while pidof %1$s; do sleep 0.5; done".formatted(daemon));
        host.cutPower();
    }

    /// Sends a signal to a host's scheduler daemon, Systole's or Pacemaker's own, but not to the shell that watches it.
    /// `systoled` has the scheduler's jar in its class path here, and is not meant.
    public void signalScheduler(Host host, String signal) {
        host.run(
                "pkill -%s -f ' -[j]ar [^ ]*/systole-schedulerd.jar|^/usr/lib/pacemaker/pacemaker-schedulerd'"
                        .formatted(signal));
    }

    /// Runs this line of bash instead of the agent, the next time that this action is requested for the resource.
    ///
    /// In it, `"$agent" "$action"` does what the agent would have done.
    public void nextTime(String action, String resource, String bash) {
        write("faults/%s.%s".formatted(action, resource), bash);
    }

    /// Like `nextTime`, but each time until `endFaults`.
    public void eachTime(String action, String resource, String bash) {
        write("faults/%s.%s.always".formatted(action, resource), bash);
    }

    public void endFaults() {
        anyHost().run("rm -f /shared/faults/*");
    }

    /// The minimum time for which each live migration keeps copying.
    public void migrationsTake(Duration time) {
        write("migration-seconds", String.valueOf(time.toSeconds()));
    }

    private void write(String file, String text) {
        try {
            Files.writeString(shared().resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Repairs agents and network connections, once all hosts are on.
    ///
    /// Power needs no repair: a host without it is fenced, and that boots it.
    public void repair() {
        until("all hosts are on", () -> hosts().stream().allMatch(Host::isOn));
        endFaults();
        migrationsTake(Duration.ZERO);
        hosts.reconnect();
    }

    /// Whether Pacemaker has forgotten that the host was a member. No scheduler can tell it from one that was switched off.
    public boolean hasForgotten(Host host) {
        return document().isAssumedDown(host.name());
    }

    /// The host that coordinates the cluster (DC).
    public Host coordinator() {
        // Keeps the name it has found, because the coordinator may be lost again before a second
        // query.
        var found = new ArrayList<Host>();
        until(
                "the cluster has a coordinator",
                () -> {
                    String name = document().coordinator();
                    if (!name.isEmpty()) found.add(host(name));
                    return !found.isEmpty();
                });
        return found.getFirst();
    }

    /// Waits until no operation is pending and nothing has changed for some seconds.
    ///
    /// `crm_resource --wait` does not help: it asks Pacemaker's own scheduler, which does not decide here.
    public void untilIdle() {
        var quiet =
                new Object() {
                    String version = "";
                    Instant since = Instant.now();
                };
        until(
                "the cluster is idle",
                QUERIES,
                () -> {
                    Document now = document();
                    if (!now.version().equals(quiet.version) || now.operationPending()) {
                        quiet.version = now.version();
                        quiet.since = Instant.now();
                    }
                    return quiet.since.plus(QUIET).isBefore(Instant.now())
                            && !now.coordinator().isEmpty()
                            && host(now.coordinator())
                                    .attempt("timeout 5 crmadmin --status " + now.coordinator())
                                    .output()
                                    .contains("S_IDLE");
                });
    }

    /// Waits until all hosts that are on are members of the cluster.
    public void untilComplete() {
        until(
                "all hosts are members",
                QUERIES,
                () -> document().members().size() == hosts().stream().filter(Host::isOn).count());
    }

    /// The host on which a resource runs, according to the agents' log; empty if it does not run.
    public String where(String resource) {
        return history().where(resource);
    }

    /// How often a guest has booted, according to its own output.
    public int boots(String guest) {
        return Guest.readAll(shared()).getOrDefault(guest, new Guest(0, 0)).boots();
    }

    public void untilOn(String resource, Host host) {
        until("%s runs on %s".formatted(resource, host), () -> where(resource).equals(host.name()));
    }

    /// Waits until no resource runs on a host.
    public void untilEmpty(Host host) {
        until("nothing runs on " + host, () -> !history().isInUse(host.name()));
    }

    /// What Pacemaker's own scheduler would do if it took over now: nothing, if there is no problem.
    public List<String> stockActions() {
        return anyHost()
                .run("crm_simulate --simulate --live-check")
                .lines()
                .dropWhile(line -> !line.startsWith("Executing Cluster Transition"))
                .skip(1)
                .takeWhile(line -> line.contains(" * "))
                .map(String::strip)
                .toList();
    }

    /// The lines in which `crm_mon` shows a failed resource, a failed operation or a fail count.
    public List<String> failures() {
        return anyHost()
                .run("crm_mon --one-shot --inactive --failcounts")
                .lines()
                .filter(Pattern.compile("FAILED|Failed Resource Actions|fail-count").asPredicate())
                .toList();
    }

    /// Whether a host was without quorum at some time in between, so that it had to stop its resources.
    public boolean hadNoQuorum(String host, Instant from, Instant until) {
        return Quorum.read(log(host, "corosync/corosync.log")).wasLost(from, until);
    }

    /// The lines in all hosts' logs of Pacemaker in which this pattern is found.
    public List<LogLine> logged(String pattern) {
        var wanted = Pattern.compile(pattern).asPredicate();
        return hosts().stream()
                .flatMap(host ->
                        LogLine.read(log(host.name(), "pacemaker/pacemaker.log"), wanted).stream())
                .toList();
    }

    /// A file below `/var/log` of a host, which may be off.
    private Path log(String host, String file) {
        return shared().resolveSibling(host).resolve("written/var/log").resolve(file);
    }

    /// Of the document, as `0.13.14`.
    public String version() {
        return document().version();
    }

    public ServiceWatch watch() {
        return new ServiceWatch(this);
    }

    /// Records the output of all guests from now on, until it is closed.
    public Recorder record() {
        return Recorder.start(shared());
    }

    History history() {
        return History.of(operations(), hosts());
    }

    /// All operations that agents were called for.
    public List<Operation> operations() {
        return lines("operations.log").stream().map(Operation::parse).toList();
    }

    /// The lines of a file in `/shared`.
    List<String> lines(String file) {
        try {
            return Files.readAllLines(shared().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Document document() {
        var found = new ArrayList<Document>(1);
        // A host may not have the document while it starts or shuts down.
        until(
                "a host returns the cluster's document",
                QUERIES,
                () -> {
                    hosts().stream()
                            .filter(Host::isOn)
                            .map(host -> host.attempt("timeout 5 cibadmin --query --local"))
                            .filter(Command::succeeded)
                            .findFirst()
                            .ifPresent(answer -> found.add(Document.parse(answer.output())));
                    return !found.isEmpty();
                });
        return found.getFirst();
    }

    private Host anyHost() {
        return hosts.all().stream().filter(Host::isOn).findFirst().orElseThrow();
    }

    /// Saves what the hosts have written so far in this directory of `target/hosts`.
    public Path save(String name) {
        Path directory = records.resolveSibling(name);
        hosts.save(directory);
        return directory;
    }

    /// Ends everything on the hosts. What they have written is saved in a directory of `target/hosts` named after the test.
    @Override
    public void close() throws IOException {
        hosts.save(records);
        power.close();
        hosts.close();
    }
}
