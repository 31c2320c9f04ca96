package io.systole.hosts.cluster;

import static java.util.stream.Collectors.joining;

import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import io.systole.hosts.machine.PowerSwitch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The configuration of a cluster before it starts.
public final class ClusterSetup {
    /// For daemons that live for minutes, where warming up, compiling early and giving memory back cost more than all their work.
    private static final String SHORT_LIFE =
            """
            echo 'SYSTOLE_SCHEDULER_JAVA_OPTS="-Dsystole.warm-ups=0 -XX:-AOTReplayTraining -XX:CompileThresholdScaling=10 -XX:+DisableExplicitGC"
            SYSTOLED_JAVA_OPTS="-Xms48m -XX:CompileThresholdScaling=10 -XX:+DisableExplicitGC"' >/etc/default/systole
            printf '%s\\n' [Service] EnvironmentFile=-/etc/default/systole |
                install -D -m 644 /dev/stdin /etc/systemd/system/pacemaker.service.d/short-life.conf
            """;

    private final List<String> names;
    private final Map<String, Scheduler> schedulers = new TreeMap<>();
    private Fencing fencing = Fencing.NONE;
    private Optional<Path> installed = Optional.empty();
    private boolean isTextbook;

    /// Benchmarks and trials always have the settings that users have.
    private boolean hasDefaultSettings = !records().getFileName().toString().contains("IT.");

    private Function<String, ConfigurationPart> groupMember = ConfigurationPart::dummy;
    private final List<ConfigurationPart> extras = new ArrayList<>();

    private ClusterSetup(List<String> names) {
        this.names = names;
    }

    /// A cluster of hosts with these names. All of them have the scheduler under test.
    public static ClusterSetup of(String... names) {
        var setup = new ClusterSetup(List.of(names));
        return setup.scheduler(Scheduler.SYSTOLE, names);
    }

    /// The usual cluster: a fence device for each host, `storage-clone`, `ping-clone`, and the group `front` of `vip` and `proxy`.
    ///
    /// Each guest that is added runs from the storage, and like the group only where the gateway answers.
    public static ClusterSetup textbook(String... names) {
        var setup = of(names).fencing(Fencing.OUTLETS);
        setup.isTextbook = true;
        return setup;
    }

    /// The group has to be restarted to move, so that a drain interrupts it.
    public ClusterSetup withGroupThatCannotMigrate() {
        groupMember = ConfigurationPart::service;
        return this;
    }

    /// Adds `replica-clone`, whose promotion scores are transient attributes.
    public ClusterSetup withPromotableClone() {
        extras.add(Textbook.promotable());
        return this;
    }

    /// The hosts have this package of Systole, and its scheduler from their first boot on.
    public ClusterSetup withPackage(Path file) {
        installed = Optional.of(file);
        return this;
    }

    /// Systole's daemons and Corosync run with the settings that users have, which cost more processor time.
    public ClusterSetup withDefaultSettings() {
        hasDefaultSettings = true;
        return this;
    }

    /// Hosts that can't be reached are fenced.
    public ClusterSetup withFencing() {
        return fencing(Fencing.POWER_SWITCH);
    }

    public ClusterSetup fencing(Fencing by) {
        fencing = by;
        return this;
    }

    public ClusterSetup scheduler(Scheduler scheduler, String... hosts) {
        for (String host : hosts) schedulers.put(host, scheduler);
        return this;
    }

    /// Boots the hosts and starts Corosync and Pacemaker on them.
    public Cluster start() {
        return start(_ -> {}, host -> host.run("/etc/at-boot"));
    }

    /// @param prepare completes the installation of a host
    /// @param launch starts its daemons, once all hosts are prepared
    public Cluster start(Consumer<Host> prepare, Consumer<Host> launch) {
        Hosts hosts = Hosts.boot(names);
        try {
            Files.createDirectory(hosts.shared().resolve("faults"));
            Files.createFile(hosts.shared().resolve("operations.log"));
            Files.createFile(hosts.shared().resolve("storage-taken.log"));
            PowerSwitch power = PowerSwitch.of(hosts);
            if (fencing == Fencing.MANAGEMENT_CONTROLLERS) hosts.startManagementControllers();
            for (Host host : hosts.all()) install(host);
            hosts.all().forEach(prepare);
            // A host that comes much later than the others would be fenced.
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                hosts.all().stream()
                        .map(host -> CompletableFuture.runAsync(() -> launch.accept(host), threads))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            var cluster = new Cluster(hosts, power, records(), isTextbook);
            cluster.untilComplete();
            if (isTextbook) Await.until("the group runs", () -> !cluster.where("proxy").isEmpty());
            cluster.untilIdle();
            return cluster;
        } catch (IOException e) {
            hosts.close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException | AssertionError e) {
            hosts.save(records());
            hosts.close();
            throw e;
        }
    }

    /// A directory named after the test that uses the cluster.
    private static Path records() {
        String test =
                StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                        .walk(frames ->
                                frames.filter(frame ->
                                                frame.getDeclaringClass()
                                                        .isAnnotationPresent(RealHosts.class))
                                        .findFirst()
                                        .map(frame ->
                                                frame.getDeclaringClass().getSimpleName()
                                                        + "."
                                                        + frame.getMethodName()))
                        .orElse("cluster");
        return Path.of(System.getProperty("systole.home"), "proof/hosts/target/hosts", test);
    }

    /// Installs on a new host what it needs besides the distribution's packages, but no configuration of the cluster.
    public void installSystem(Host host) {
        // The machine that runs the tests may itself have been in a cluster.
        host.run("rm -rf /var/lib/pacemaker/*/* /var/lib/corosync/* /var/log/pacemaker/*");
        host.receive(Path.of(ClusterSetup.class.getResource("/disk").getPath()), "/");
        host.write("/etc/hosts", "127.0.0.1 localhost\n" + nodes("%1$s %2$s"));
        host.run("bash /usr/local/sbin/install-cluster");
        if (!hasDefaultSettings) host.run(SHORT_LIFE);
        if (!isTextbook) host.run("ln -s /shared/disks /vms");
    }

    private void install(Host host) {
        installSystem(host);
        host.write("/etc/corosync/corosync.conf", corosyncConfiguration());
        String cib = "/var/lib/pacemaker/cib/cib.xml";
        host.write(cib, firstDocument());
        host.run("chown hacluster:haclient %1$s; chmod 600 %1$s".formatted(cib));
        Optional<Path> directory = Scheduler.directory();
        if (installed.isPresent()) {
            Packages.install(host, installed.get());
            host.run("/usr/lib/systole/switch-scheduler systole");
        } else if (schedulers.get(host.name()) == Scheduler.SYSTOLE && directory.isPresent()) {
            host.run("mkdir -p /opt/scheduler");
            host.receive(directory.get(), "/opt/scheduler");
            host.run(
                    "if [[ -x /opt/scheduler/prepare ]]; then /opt/scheduler/prepare; fi; change-scheduler systole");
        }
    }

    /// A line for each host: `%1$s` address, `%2$s` name, `%3$s` number.
    private String nodes(String line) {
        return IntStream.rangeClosed(1, names.size())
                .mapToObj(n -> line.formatted("10.77.0." + n, names.get(n - 1), n))
                .collect(joining("\n", "", "\n"));
    }

    /// By default the token circles 30 times after each message.
    private String corosyncConfiguration() {
        return """
        totem {
          version: 2
          cluster_name: systole
          transport: knet
          seqno_unchanged_const: %d
        }
        logging {
          to_syslog: no
          to_stderr: no
          to_logfile: yes
          timestamp: hires
          logfile: /var/log/corosync/corosync.log
        }
        quorum {
          provider: corosync_votequorum
          two_node: %d
          wait_for_all: %d
        }
        nodelist {
        %s}
        """
                .formatted(
                        hasDefaultSettings ? 30 : 5,
                        names.size() == 2 ? 1 : 0,
                        names.size() == 2 && isTextbook ? 1 : 0,
                        nodes(
                                "  node {\n    ring0_addr: %1$s\n    name: %2$s\n    nodeid: %3$s\n  }"));
    }

    /// Two options are set for the tests: otherwise a new cluster would wait 20 s for a coordinator (dc-deadtime), and run one
    /// operation at a time on a machine as busy as this one (load-threshold). The wait must still let the schedulers start: a
    /// coordinator without one repeats the join a hundred times a second, and the cluster then needs half a minute to settle.
    private String firstDocument() {
        var parts = new ArrayList<>(fencing.devices(names));
        if (isTextbook) parts.addAll(Textbook.parts(groupMember));
        parts.addAll(extras);
        return """
        <cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0">
          <configuration>
            <crm_config>
              <cluster_property_set id="options">
                <nvpair id="dc-deadtime" name="dc-deadtime" value="10s"/>
                <nvpair id="load-threshold" name="load-threshold" value="10000%%"/>
                <nvpair id="stonith-enabled" name="stonith-enabled" value="%1$s"/>
                <nvpair id="scheduling-policy" name="scheduling-policy" value="continuity"/>
              </cluster_property_set>
            </crm_config>
            <nodes/>
            <resources>%2$s</resources>
            <constraints>%3$s</constraints>
            <rsc_defaults>
              <meta_attributes id="defaults">
                <nvpair id="resource-stickiness" name="resource-stickiness" value="100"/>
              </meta_attributes>
            </rsc_defaults>
          </configuration>
          <status/>
        </cib>
        """
                .formatted(
                        fencing != Fencing.NONE,
                        ConfigurationPart.xml("resources", parts),
                        ConfigurationPart.xml("constraints", parts));
    }
}
