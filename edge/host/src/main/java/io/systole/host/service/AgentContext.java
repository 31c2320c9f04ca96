package io.systole.host.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.guest.definition.Definition;
import io.systole.host.check.GuestAgent;
import io.systole.model.GuestKind;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.scheduler.facts.service.ServiceWait;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The VM for which a resource agent has called `check-guest`, with its guest and its part of the CIB. It uses Pacemaker's tools
/// for single values, because a hundred guests may start at once.
///
/// @param environment that of the agent
record AgentContext(Programs programs, Map<String, String> environment) {
    private static final String PARAMETER = "OCF_RESKEY_";
    private static final String VM = "OCF_RESOURCE_INSTANCE";
    private static final int NO_SUCH_OBJECT = 105;

    /// Returns the context for a call that no agent has made.
    AgentContext about(String vm) throws ToolException {
        var all = new HashMap<>(environment);
        all.put(VM, vm);
        for (String name : List.of("config", "hypervisor", "xmfile", "name")) {
            Programs.Result value =
                    attempt("crm_resource", "--resource", vm, "--get-parameter", name);
            if (value.exitCode() == 0) all.put(PARAMETER + name, value.output());
        }
        return new AgentContext(programs, all);
    }

    String vm() {
        return environment.getOrDefault(VM, "");
    }

    private String parameter(String name) {
        return environment.getOrDefault(PARAMETER + name, "");
    }

    /// Returns a meta-attribute of the operation. Pacemaker passes none of the resource.
    String operation(String name) {
        return parameter("CRM_meta_" + name.replace('-', '_'));
    }

    Path file(String kind) {
        return Path.of(
                environment.getOrDefault("HA_RSCTMP", "/run/resource-agents"),
                "systole-" + kind + "-" + vm());
    }

    private Programs.Result attempt(String... command) throws ToolException {
        return programs.runPatiently(Duration.ofSeconds(20), List.of(command));
    }

    private String run(String... command) throws ToolException {
        Programs.Result result = attempt(command);
        if (result.exitCode() != 0)
            throw new ToolException(
                    ToolException.Reason.FAILED,
                    "%s has failed: %s".formatted(command[0], result.errors()));
        return result.output();
    }

    void warn(String sentence) {
        try {
            attempt("logger", "-t", "systole", "-p", "daemon.warning", sentence);
        } catch (ToolException missing) {
            System.err.println(sentence);
        }
    }

    // ---- The guest.

    private boolean isOfLibvirt() {
        return parameter("xmfile").isEmpty();
    }

    /// Finds the domain as the agent does.
    GuestAgent guest() throws IOException {
        GuestKind kind =
                isOfLibvirt() ? GuestKind.ofLibvirt(parameter("hypervisor")) : GuestKind.XL;
        String file = parameter(isOfLibvirt() ? "config" : "xmfile");
        String defined =
                parameter("name").isEmpty()
                        ? Definition.domainName(
                                new String(Files.readAllBytes(Path.of(file)), UTF_8))
                        : "";
        String domain =
                kind.domain(vm(), Map.of("name", parameter("name")), defined)
                        .orElseThrow(() ->
                                new IOException(
                                        "the name of its domain can't be read from " + file));
        return new GuestAgent(programs, kind, parameter("hypervisor"), domain);
    }

    /// Returns the id of the domain, which differs after each start and arrival; empty if the hypervisor names none.
    Optional<String> id(GuestAgent guest) throws ToolException {
        String answer =
                isOfLibvirt()
                        ? guest.virsh("domid").output()
                        : attempt("xl", "list", guest.domain())
                                .output()
                                .replaceFirst("(?s).*\n\\S+ +(\\d+) .*", "$1");
        return Optional.of(answer).filter(it -> it.matches("\\d+"));
    }

    boolean usesMacvtap() throws IOException {
        return isOfLibvirt()
                && new String(Files.readAllBytes(Path.of(parameter("config"))), UTF_8)
                        .matches("(?s).*<interface [^>]*type=.direct.*");
    }

    // ---- The cluster.

    boolean isArrivalHeld() throws ToolException {
        return ServiceReport.holdArrival(
                ServiceReport.TYPE
                        .parse(
                                new PacemakerTools(programs)
                                        .attributeOf(
                                                operation("migrate-source"),
                                                ServiceReport.TYPE.attribute()))
                        .values(),
                vm(),
                Instant.now());
    }

    NodeName host() throws ToolException {
        return new NodeName(
                operation("on-node").isEmpty() ? run("crm_node", "--name") : operation("on-node"));
    }

    private Optional<Element> query(String xpath) throws ToolException {
        Programs.Result answer = attempt("cibadmin", "--query", "--xpath", xpath);
        if (answer.exitCode() == NO_SUCH_OBJECT) return Optional.empty();
        if (answer.exitCode() == 0
                && XmlTreeReader.parse(new StringReader(answer.output()), "")
                        instanceof XmlTreeReader.Parsed.Tree(var found)) return Optional.of(found);
        throw new ToolException(
                ToolException.Reason.FAILED, "the CIB can't be read: " + answer.errors());
    }

    Element resource() throws ToolException {
        return query("//primitive[@id='%s']".formatted(vm())).orElse(Element.of("primitive"));
    }

    /// Returns when the VM's latest arrival on this host began.
    Instant lastArrival() throws ToolException {
        return Instant.ofEpochSecond(
                query(
                                "//node_state[@uname='%s']//lrm_resource[@id='%s']/lrm_rsc_op[@operation='migrate_from']"
                                        .formatted(host(), vm()))
                        .stream()
                        .flatMap(Element::selfAndDescendants)
                        .mapToLong(it ->
                                LenientParser.integer(it.attribute("last-rc-change", "")).orElse(0))
                        .max()
                        .orElse(0));
    }

    /// The setting may be inherited.
    boolean restartsAfterMigration() throws ToolException {
        return attempt(
                        "crm_resource",
                        "--resource",
                        vm(),
                        "--meta",
                        "--get-parameter",
                        "on-migration-check-fail")
                .output()
                .equals("restart");
    }

    void note(FailedCheck.Occasion occasion, Instant at, CheckResult result) throws ToolException {
        run(
                "crm_resource",
                "--resource",
                vm(),
                "--meta",
                "--set-parameter",
                FailedCheck.ATTRIBUTE,
                "--parameter-value",
                new FailedCheck(vm(), host(), at, occasion, result.hasRun(), result.output())
                        .format());
    }

    void removeNote() throws ToolException {
        run(
                "crm_resource",
                "--resource",
                vm(),
                "--meta",
                "--delete-parameter",
                FailedCheck.ATTRIBUTE);
    }

    /// Returns whether the CIB has the attribute of a [ServiceWait], which must get there before the result of the start.
    boolean announceWait(Instant until) throws ToolException, InterruptedException {
        String name = ServiceWait.attribute(vm());
        String value = Long.toString(until.getEpochSecond());
        if (attempt("attrd_updater", "--name", name, "--update", value).exitCode() != 0)
            return false;
        for (Instant end = Instant.now().plusSeconds(10);
                Instant.now().isBefore(end);
                Thread.sleep(100))
            if (attempt(
                                    "cibadmin",
                                    "--query",
                                    "--xpath",
                                    "//nvpair[@name='%s' and @value='%s']".formatted(name, value))
                            .exitCode()
                    == 0) return true;
        return false;
    }

    /// If that fails, the attribute expires.
    void endWait() throws ToolException {
        attempt("attrd_updater", "--name", ServiceWait.attribute(vm()), "--delete");
    }
}
