package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Await;
import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Api;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The daemons of three hosts serve the API: to root by a socket, and over TLS to members of haclient. By the cluster's ACLs Anna may
/// change it, and Carl only see it. Dora may see all but passwords, Emil has no role, and Finn loses his.
@RealHosts({GUESTS, SYSTEMD, CURL})
@Order(RealHosts.LONG)
class ApiIT {
    private static final String ANNA = "anna:sesame";
    private static final String CARL = "carl:sesame";

    private static final String LOGS = "/var/log/pacemaker/pacemaker.log /var/log/systoled.log";

    /// The new value is the port and the fingerprint, and nothing else.
    private static final Pattern ANNOUNCEMENT =
            Pattern.compile("-> :7410 [0-9A-F:]{95}( *\\|.*)?$");

    private static final String ACLS =
            """
            <acls>
              <acl_role id="change"><acl_permission id="change-all" kind="write" xpath="/cib"/></acl_role>
              <acl_role id="see"><acl_permission id="see-all" kind="read" object-type="cib"/></acl_role>
              <acl_role id="hide"><acl_permission id="hide-it" kind="deny" xpath="//nvpair[@name=&quot;password&quot;]"/></acl_role>
              <acl_target id="dora"><role id="see"/><role id="hide"/></acl_target>
              <acl_target id="finn"><role id="change"/></acl_target>
              <acl_target id="anna"><role id="change"/></acl_target>
              <acl_target id="carl"><role id="see"/></acl_target>
            </acls>
            """;

    private static Cluster cluster;
    private static final Map<String, Systoled> DAEMONS = new TreeMap<>();

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.of("xen1", "xen2", "xen3").start();
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
        Host any = cluster.host("xen1");
        any.run("cibadmin --modify --allow-create --scope acls --xml-text '%s'".formatted(ACLS));
        any.run("crm_attribute --name enable-acl --update true");
        for (Host host : cluster.hosts()) {
            host.run("useradd --no-create-home bert");
            for (String user : List.of("anna", "carl", "dora", "emil", "finn"))
                host.run("useradd --no-create-home --groups haclient " + user);
            for (String user : List.of("anna", "bert", "carl", "finn"))
                host.run("echo %s:sesame | chpasswd".formatted(user));
            DAEMONS.put(host.name(), Systoled.on(host));
        }
        for (Host host : cluster.hosts()) {
            until("its API answers", () -> isServing(Api.ofThisHost(host)));
            until("it answers over TLS", () -> isServing(Api.from(host, host, ANNA)));
        }
    }

    @AfterAll
    static void end() throws Exception {
        DAEMONS.values().forEach(Systoled::close);
        cluster.close();
    }

    private static boolean isServing(Api api) {
        return api.call("GET", "/v1/session", "").succeeded();
    }

    private static Host other(Host... used) {
        return cluster.hosts().stream()
                .filter(host -> !List.of(used).contains(host))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void onlyMembersOfHaclientSignInAndOnlyWithTheirPassword() {
        Host caller = cluster.host("xen1");
        Host daemon = cluster.host("xen2");
        assertTrue(
                Api.from(caller, daemon, ANNA).get("/v1/session").contains("\"mayChange\":true"));
        for (String stranger : List.of("anna:wrong", "bert:sesame", "root:"))
            assertFalse(isServing(Api.from(caller, daemon, stranger)), stranger);
    }

    @Test
    void whoMayOnlyReadTheDocumentChangesNothing() {
        Api api = Api.from(cluster.host("xen1"), cluster.host("xen2"), CARL);
        assertTrue(api.get("/v1/state").contains("vm1"));
        var refused = api.call("POST", "/v1/resources/vm1/stop", "");
        assertFalse(refused.succeeded());
        assertTrue(refused.output().contains("carl may see the cluster, but not change it."));
    }

    private static String typed(String user, String arguments, int exitCode) {
        var command = requireNonNull(DAEMONS.get("xen1")).systoleAs(user, arguments);
        assertEquals(
                exitCode,
                command.exitCode(),
                () -> user + ", " + arguments + ": " + command.output());
        return command.output();
    }

    @Test
    void theCommandLineObeysTheListsAndKeepsSecrets() {
        Host host = cluster.host("xen1");
        for (String password : List.of("hunter-old", "hunter-new"))
            host.run("crm_attribute --name password --update " + password);
        String shown = typed("anna", "config history --show-secrets", 0);
        assertTrue(shown.contains("password = hunter-new (was hunter-old)"), shown);
        String masked = typed("anna", "config history", 0);
        assertTrue(
                masked.contains("password = ****** (was ******)") && !masked.contains("hunter"),
                masked);
        String viewed = typed("carl", "config history", 0);
        assertTrue(viewed.contains("password = ******") && !viewed.contains("hunter"), viewed);
        for (String user : List.of("carl", "dora", "emil"))
            assertFalse(typed(user, "config history --show-secrets", 77).contains("hunter"));
        typed("carl", "fence xen3 --yes", 77);
        typed("carl", "cleanup vm1", 77);
        assertEquals(List.of(), cluster.host("xen3").powerCuts());
        assertEquals(
                "600",
                host.run("stat --format %a /var/lib/systole/journal/* | sort --unique").strip());

        host.run("mv /run/systole/api.sock /run/systole/away");
        try {
            typed("dora", "status", 77);
            typed("carl", "cleanup vm1", 77);
            typed("anna", "pin vm1 " + cluster.where("vm1") + " --no-wait", 0);
        } finally {
            host.run("mv /run/systole/away /run/systole/api.sock");
        }
        typed("anna", "unpin vm1", 0);
    }

    @Test
    void withAFrozenDaemonCommandsStillAnswerAndRefuse() {
        Systoled daemon = requireNonNull(DAEMONS.get("xen1"));
        daemon.signal("STOP");
        try {
            String refusal = typed("bert", "cleanup vm1", 77);
            assertTrue(refusal.contains("members of the group haclient"), refusal);
            // Unlike bert, he may open the daemon's socket, and so waits for it.
            typed("carl", "cleanup vm1", 77);
            assertTrue(typed("carl", "status", 0).contains("vm1"));
        } finally {
            daemon.signal("CONT");
        }
    }

    @Test
    void aRightThatIsTakenAwayIsGoneAtOnce() {
        Host host = cluster.host("xen2");
        Api api = Api.from(host, host, "finn:sesame");
        assertTrue(isServing(api));
        host.run("gpasswd --delete finn haclient");
        assertFalse(isServing(api));
        host.run("gpasswd --add finn haclient");
        try (var events = api.events("")) {
            until("the state is told", () -> events.hasReported("vm1"));
            host.run("cibadmin --delete --xml-text '<acl_target id=\"finn\"/>'");
            until("the events end", events::hasEnded);
            assertFalse(events.hasReported("acl_target"));
        }
        assertFalse(api.call("POST", "/v1/resources/vm1/cleanup", "").succeeded());
    }

    /// The client of a drain loses its daemon, and the cluster its coordinator, in the middle of a migration.
    @Test
    void aDrainContinuesAndItsClientWithAnotherDaemon() {
        Host drained = cluster.host(cluster.where("vm1"));
        Host second = other(drained);
        var watch = cluster.watch();
        cluster.migrationsTake(Duration.ofSeconds(10));
        Api first = Api.ofThisHost(drained);
        String known;
        try (var events = first.events("")) {
            String drain = "{\"hosts\":[\"%s\"],\"reason\":\"new kernel\"}".formatted(drained);
            first.call("POST", "/v1/drains", drain).expectSuccess();
            until("a VM migrates", () -> events.hasReported("\"state\":\"migrating\""));
            cluster.coordinator().kill("pacemaker-controld");
            requireNonNull(DAEMONS.get(drained.name())).kill();
            until("the connection is lost", events::hasEnded);
            known = events.lastId();
        }
        cluster.migrationsTake(Duration.ZERO);

        Api next = Api.from(drained, second, ANNA);
        try (var events = next.events(known)) {
            until("the host is empty", () -> events.hasReported("\"state\":\"empty\""));
        }
        assertTrue(next.get("/v1/drains/" + drained).contains("new kernel"));

        until("the killed daemon is back", () -> isServing(first));
        next.call("DELETE", "/v1/drains/" + drained + "?reason=kernel%20works", "").expectSuccess();
        cluster.untilOn("vm1", drained);
        cluster.untilIdle();
        assertEquals(List.of(), watch.interruptions());
        assertTrue(next.get("/v1/decisions").contains("\"how\":\"migrated\""));
        String changes = next.get("/v1/configurations");
        assertTrue(changes.contains("\"by\":\"anna on "), changes);
        assertTrue(changes.contains("kernel works"), changes);
        noLogHasASecret(second);
        anIdleClusterLogsLittle();
    }

    private static void noLogHasASecret(Host asked) {
        for (Host host : cluster.hosts()) {
            String logs = host.run("cat " + LOGS);
            assertFalse(logs.contains("sesame"), "a password is logged");
            List<String> announced =
                    logs.lines().filter(line -> line.contains("Setting systoled[")).toList();
            assertFalse(announced.isEmpty());
            for (String line : announced) assertTrue(ANNOUNCEMENT.matcher(line).find(), line);
        }
        String fingerprint =
                asked.run("grep -m 1 -oE '([0-9A-F]{2}:){31}..' /var/log/systoled.log");
        assertFalse(isServing(Api.from(asked, asked, "@systoled:" + fingerprint)));
    }

    /// The reports that follow the last migration may fall into the first minutes.
    private static void anIdleClusterLogsLittle() {
        int hosts = cluster.hosts().size();
        List<String> most = longestLogOfAMinute();
        for (int again = 0; again < 2 && most.size() > hosts; again++) most = longestLogOfAMinute();
        assertTrue(most.size() <= hosts, String.join("\n", most));
    }

    /// All lines count, also those that Pacemaker's daemons write because Systole asks them. They compare digests by themselves.
    private static List<String> longestLogOfAMinute() {
        String read = "cat " + LOGS + " | grep -av cib_process_ping";
        var before = new HashSet<String>();
        for (Host host : cluster.hosts()) host.run(read).lines().forEach(before::add);
        Await.pause(Duration.ofMinutes(1));
        return cluster.hosts().stream()
                .map(host -> host.run(read).lines().filter(not(before::contains)).toList())
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }
}
