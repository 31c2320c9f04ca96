package io.systole.cli.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.cli.Output;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.Failure;
import io.systole.cli.dev.SimulatedClusterTime;
import io.systole.cli.live.ClusterCommands;
import io.systole.control.Cluster;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulated.SchedulerCall;
import io.systole.simulated.SimulatedCluster;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;

/// A simulated cluster of three hosts with files. db runs on kvm2 with its disk on the clone `store`, and app depends on it.
final class VmCluster {
    static final List<String> HOSTS = List.of("kvm1", "kvm2", "kvm3");
    static final NodeName KVM2 = new NodeName("kvm2");
    static final String DB = "/etc/vms/db.xml";

    /// Returned for a command that was killed.
    static final int KILLED = 137;

    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
              <crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="false"/>
              </cluster_property_set></crm_config>
              <nodes><node id="1" uname="kvm1"/><node id="2" uname="kvm2"/><node id="3" uname="kvm3"/></nodes>
              <resources>
                <clone id="store-clone">
                  <meta_attributes id="store-meta"><nvpair id="interleave" name="interleave" value="true"/></meta_attributes>
                  <primitive id="store" class="ocf" provider="heartbeat" type="Filesystem">
                    <instance_attributes id="store-params"><nvpair id="directory" name="directory" value="/srv/vms"/></instance_attributes>
                  </primitive>
                </clone>
                %s %s
              </resources>
              <constraints>
                <rsc_location id="db-home" rsc="db" node="kvm2" score="50"/>
                <rsc_order id="store-db" first="store-clone" then="db"/>
                <rsc_colocation id="db-store" rsc="db" with-rsc="store-clone" score="INFINITY"/>
                <rsc_order id="db-app" first="db" then="app"/>
              </constraints>
            </configuration><status/></cib>
            """
                    .formatted(primitive("db"), primitive("app"));

    final SimulatedCluster cluster;
    final FakeHosts hosts;
    String editor = "false";
    String output = "";

    private final Policy policy;
    private final List<VmFinding> findings = new ArrayList<>();
    private int changesLeft = Integer.MAX_VALUE;

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    VmCluster(Policy policy, UnaryOperator<String> change) {
        this.policy = policy;
        cluster =
                new SimulatedCluster(
                        parse(change.apply(CIB)),
                        SimulatedCluster.Setup.usual(1).with(SchedulerCall.live(policy)));
        hosts = new FakeHosts(cluster.running()::runs, this::countChange);
        for (String host : HOSTS)
            for (String vm : List.of("db", "app")) {
                hosts.files.put(
                        "%s:/etc/vms/%s.xml".formatted(host, vm), xml(vm, "/srv/vms/" + vm));
                hosts.files.put(host + ":/srv/vms/" + vm, "");
            }
        hosts.domains.put("kvm2:db", xml("db", "/srv/vms/db"));
        cluster.powerOn();
        pass();
    }

    VmCluster() {
        this(Policy.CONTINUITY, it -> it);
    }

    /// db runs on kvm2 as an administrator has started it: unknown to the cluster, with autostart.
    VmCluster withLooseDb() {
        expect("remove db", 0);
        hosts.files.keySet().removeIf(it -> it.endsWith(DB));
        hosts.facts.add("kvm2:AUTOSTART:db");
        return this;
    }

    private static String primitive(String vm) {
        return """
        <primitive id="VM" class="ocf" provider="heartbeat" type="VirtualDomain">
          <instance_attributes id="VM-params">
            <nvpair id="VM-config" name="config" value="/etc/vms/VM.xml"/>
            <nvpair id="VM-transport" name="migration_transport" value="tls"/>
          </instance_attributes>
          <meta_attributes id="VM-meta">
            <nvpair id="VM-live" name="allow-migrate" value="true"/>
            <nvpair id="VM-sticky" name="resource-stickiness" value="100"/>
          </meta_attributes>
          <operations><op id="VM-monitor" name="monitor" interval="60s"/></operations>
        </primitive>
        """
                .replace("VM", vm);
    }

    static String xml(String name, String disk) {
        return """
        <domain type='kvm'>
          <name>%s</name>
          <uuid>%s</uuid>
          <memory unit='GiB'>2</memory>
          <vcpu>3</vcpu>
          <devices><disk type='file' device='disk'><source file='%s'/><target dev='vda'/></disk></devices>
        </domain>
        """
                .formatted(
                        name,
                        name.equals("db") ? "4711" : Integer.toHexString(name.hashCode()),
                        disk);
    }

    private static Element parse(String text) {
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "")).root();
    }

    String configuration() {
        return CibWriter.write(cluster.document().child("configuration").orElseThrow());
    }

    /// All that a command may change.
    String state() {
        return configuration()
                + hosts.files
                + hosts.facts
                + hosts.versions
                + hosts.domains
                + hosts.undefined
                + hosts.savedStates;
    }

    void configure(UnaryOperator<String> change) {
        Element document = cluster.document();
        cluster.change(
                document,
                document.changingChild("configuration", _ -> parse(change.apply(configuration()))));
        pass();
    }

    void pass() {
        cluster.runTo(cluster.now().plusSeconds(300));
    }

    long stops(String vm) {
        return cluster.running().counters(vm, cluster.now()).stops();
    }

    private synchronized void countChange() {
        if (changesLeft-- <= 0) throw new Killed();
    }

    /// The command is killed after so many changes of files, autostarts, histories or the CIB.
    int typeAndKill(String line, int changes) {
        changesLeft = changes;
        try {
            return type(line);
        } finally {
            changesLeft = Integer.MAX_VALUE;
        }
    }

    void expect(String line, int exitCode, String... parts) {
        assertEquals(exitCode, type(line), () -> output);
        for (String part : parts)
            assertTrue(Output.shows(output, part), () -> "'" + part + "' should be in:\n" + output);
    }

    void expectRefusal(String line, int exitCode, String... parts) {
        String before = state();
        expect(line, exitCode, parts);
        assertEquals(before, state());
    }

    /// What the hosts report from now on.
    void report(VmFinding.Kind kind, String subject) {
        findings.add(new VmFinding("db", Optional.of(KVM2), kind, subject));
    }

    DefinitionNotes notes() {
        return DefinitionNotes.of(cluster.document(), "db");
    }

    private DaemonReports reports() {
        HostPrechecks own = cluster.prechecks();
        var all = Stream.concat(own.findings().stream(), findings.stream()).toList();
        return new DaemonReports(
                        cluster.votes(),
                        List.of(),
                        new HostPrechecks(
                                own.problems(),
                                own.boots(),
                                own.schedulers(),
                                own.missed(),
                                own.autostarts(),
                                all,
                                own.migrationMillis()))
                .with(cluster.reportAttributes());
    }

    private Cluster withHosts() {
        return (Cluster)
                Proxy.newProxyInstance(
                        Cluster.class.getClassLoader(),
                        new Class<?>[] {Cluster.class},
                        (_, method, arguments) -> {
                            if (method.getName().matches("change|cleanUp")) countChange();
                            if (method.getName().equals("reports") && !findings.isEmpty())
                                return reports();
                            return method.getName().equals("domainHosts")
                                    ? Optional.of(hosts)
                                    : method.invoke(cluster, arguments);
                        });
    }

    private int type(String line) {
        String[] words = line.split(" ");
        ClusterAccess access =
                () ->
                        new OperatedCluster(
                                withHosts(), new SimulatedClusterTime(cluster), _ -> policy);
        var command =
                new CommandLine(
                        words[0].equals("edit")
                                ? new EditCommand(access, new TextEditor(Optional.of(editor)))
                                        .command()
                                : Objects.requireNonNull(ClusterCommands.all(access).get(words[0]))
                                        .get());
        var text = new StringWriter();
        command.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        command.setExecutionExceptionHandler((wrong, _, _) -> {
            if (wrong instanceof Killed || wrong.getCause() instanceof Killed) return KILLED;
            if (!(wrong instanceof Failure failure)) throw wrong;
            text.append(failure.getMessage());
            return failure.exitCode();
        });
        int exitCode = command.execute(Arrays.copyOfRange(words, 1, words.length));
        output = text.toString();
        return exitCode;
    }
}
