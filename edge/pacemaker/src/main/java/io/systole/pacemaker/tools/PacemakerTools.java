package io.systole.pacemaker.tools;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NodeAttributeWrite;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.ReportType;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.model.NodeName;
import io.systole.model.PacemakerVersion;
import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Queries and changes a running cluster through Pacemaker's command-line tools, such as `cibadmin`, `crm_mon` and
/// `stonith_admin`.
public final class PacemakerTools {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /// Added to the cluster's fencing timeout: several devices may be tried, and each may have a timeout of its own.
    private static final Duration FENCING_RESERVE = Duration.ofMinutes(5);

    // Exit codes that all of Pacemaker's tools share.
    private static final int OK = 0;
    private static final int ERROR = 1;
    private static final int INSUFFICIENT_PRIVILEGES = 4;
    private static final int USAGE = 64;
    private static final int INVALID_CONFIGURATION = 78;
    private static final int NOT_CONNECTED = 102;
    private static final int OLD = 103;
    private static final int NO_SUCH_OBJECT = 105;
    private static final int TIMEOUT = 124;

    /// The exit code of `crm_diff` if there is a difference.
    private static final int DIFFERENT = 1;

    private static final Pattern ATTRIBUTE =
            Pattern.compile("(?ms)^name=\"[^\"]*\" host=\"([^\"]*)\" value=\"(.*?)\" *$");

    private final Programs programs;

    public PacemakerTools(Programs programs) {
        this.programs = programs;
    }

    /// Returns the hosts of the cluster, in the order of its configuration.
    public List<ClusterNode> nodes() throws ToolException {
        return xml("crm_mon", "--one-shot", "--output-as=xml")
                .child("nodes")
                .orElseThrow(() -> unknownForm("crm_mon", "it lists no nodes"))
                .children("node")
                .filter(node -> node.attribute("type", "member").equals("member"))
                .map(node ->
                        new ClusterNode(
                                node.attribute("name", ""),
                                node.attribute("online", "").equals("true"),
                                node.attribute("is_dc", "").equals("true")))
                .toList();
    }

    /// Returns a CIB with only the configuration, from this host's copy.
    public Element configured() throws ToolException {
        return Element.of("cib")
                .adding(xml("cibadmin", "--query", "--local", "--scope", "configuration"));
    }

    /// Returns the configuration with an empty status. The attributes of the `cib` element are included, because they are needed
    /// to interpret the configuration.
    public Element withoutStatus() throws ToolException {
        return xml("cibadmin", "--query", "--local", "--xpath", "/cib", "--no-children")
                .withChildren(configured().children())
                .adding(Element.of("status"));
    }

    /// Returns the version of this host's CIB. The query is quick at any size.
    public CibVersion version() throws ToolException {
        return CibVersion.of(
                xml("cibadmin", "--query", "--local", "--xpath", "/cib", "--no-children"));
    }

    /// Returns the root element from which a patch of this CIB must be made: that of the DC.
    ///
    /// Each host checks a patch against its own copy of the CIB. A host that has just joined may have a higher update count than
    /// the DC. A patch for that host's version would raise the epoch only there, and the host would then refuse the DC's copy.
    ///
    /// A patch also replaces all attributes of the root, such as `have-quorum` and `dc-uuid`. So they must be those of that version.
    ///
    /// @return the given CIB if there is no DC, or the DC does not answer
    public Element rootForPatch(Element document) {
        Optional<NodeName> dc =
                CibValues.dc(document).filter(it -> CibValues.isMember(document, it));
        try {
            return dc.isEmpty()
                    ? document
                    : xml(
                            "cibadmin",
                            "--query",
                            "--node",
                            dc.get().value(),
                            "--timeout",
                            "5",
                            "--xpath",
                            "/cib",
                            "--no-children");
        } catch (ToolException lost) {
            return document;
        }
    }

    /// Returns another host's copy of the CIB.
    public Element copyOn(NodeName host) throws ToolException {
        return xml("cibadmin", "--query", "--node", host.value(), "--timeout", "5");
    }

    /// Returns the node name of this host.
    public String thisNode() throws ToolException {
        return run("crm_node", "--name").output();
    }

    /// Returns the installed release of Pacemaker, or empty if `pacemakerd` does not report it.
    public Optional<PacemakerVersion> installedVersion() {
        try {
            return PacemakerVersion.ofFeatures(run("pacemakerd", "--features").output());
        } catch (ToolException absent) {
            return Optional.empty();
        }
    }

    /// Returns the state of a host's controller, such as `S_IDLE`. Releases differ in the stream on which they print it.
    public String controllerState(String host) throws ToolException {
        Result result = run("crmadmin", "--quiet", "--status", host);
        return result.output() + result.errors();
    }

    /// Returns the values of a node attribute, by host. If the attribute daemon can't be queried directly, this parses the text
    /// output of `attrd_updater`, which has no other format in Pacemaker 2.1.2.
    public Map<String, String> attribute(String name) throws ToolException {
        Optional<Map<String, String>> direct = programs.nodeAttribute(name);
        return direct.isPresent() ? direct.get() : queryAttribute(name, "--all");
    }

    /// Returns the value of one host, for a program that a resource agent has started. There `--all` of Pacemaker 2.1.5 gives only
    /// the local value, and the tool answers sooner than libqb is loaded.
    public Map<String, String> attributeOf(String host, String name) throws ToolException {
        return queryAttribute(name, "--node", host);
    }

    private Map<String, String> queryAttribute(String name, String... hosts) throws ToolException {
        String[] command =
                Stream.of(
                                List.of("attrd_updater", "--query"),
                                List.of(hosts),
                                List.of("--name", name))
                        .flatMap(List::stream)
                        .toArray(String[]::new);
        Result result = runUnchecked(command);
        var values = new TreeMap<String, String>();
        // No host has it.
        if (result.exitCode() == INVALID_CONFIGURATION || result.exitCode() == NO_SUCH_OBJECT)
            return values;
        String output = requireSuccess(result, command).output();
        if (!output.isBlank() && !ATTRIBUTE.matcher(output).find())
            throw unknownForm("attrd_updater", "no host with a value");
        var line = ATTRIBUTE.matcher(output);
        while (line.find()) if (!line.group(2).isEmpty()) values.put(line.group(1), line.group(2));
        return values;
    }

    /// Returns the hosts' well-formed reports of this type, however old they are.
    public <T> Map<NodeName, T> reports(ReportType<T> type) throws ToolException {
        return type.parse(attribute(type.attribute()));
    }

    /// Publishes a report of this host as a private attribute. That is not written to the CIB, so it triggers no transition.
    public <T> void publish(ReportType<T> type, T report) throws ToolException {
        setPrivateAttribute(type.attribute(), type.formatter().apply(report));
    }

    public void withdraw(ReportType<?> type) throws ToolException {
        setPrivateAttribute(type.attribute(), "");
    }

    private void setPrivateAttribute(String name, String value) throws ToolException {
        // Readers see the value at once. The delay only spares a second log line for each change.
        update(value, "--private", "--delay", "1h", "--name", name);
    }

    /// Sets a transient attribute of this host in the CIB, which aborts the running transition.
    public void setAttribute(String name, String value) throws ToolException {
        update(value, "--name", name);
    }

    private void update(String value, String... options) throws ToolException {
        var command = new ArrayList<>(List.of("attrd_updater"));
        command.addAll(List.of(options));
        // As a separate argument, a value that begins with "-" would be taken for options.
        command.addAll(
                value.startsWith("-") ? List.of("--update=" + value) : List.of("--update", value));
        run(command.toArray(String[]::new));
    }

    public void setAttribute(NodeName host, String name, String value) throws ToolException {
        update(value, "--name", name, "--node", host.value());
    }

    public void deleteAttribute(String name) throws ToolException {
        run("attrd_updater", "--name", name, "--delete");
    }

    /// Makes Pacemaker write the attributes of all hosts to the CIB again.
    public void refreshAttributes() throws ToolException {
        run("attrd_updater", "--refresh");
    }

    public Optional<String> clusterOption(String name) throws ToolException {
        String[] command = {
            "crm_attribute", "--type", "crm_config", "--name", name, "--query", "--quiet"
        };
        Result result = runUnchecked(command);
        if (result.exitCode() == NO_SUCH_OBJECT) return Optional.empty();
        return Optional.of(requireSuccess(result, command).output());
    }

    public void setClusterOption(String name, String value) throws ToolException {
        runChange("crm_attribute", "--type", "crm_config", "--name", name, "--update", value);
    }

    /// Returns whether a service is enabled in systemd, or empty if that is unknown.
    public Optional<Boolean> startsWithHost(String service) {
        try {
            return switch (runUnchecked("systemctl", "is-enabled", service).output()) {
                case "enabled" -> Optional.of(true);
                case "disabled" -> Optional.of(false);
                default -> Optional.empty();
            };
        } catch (ToolException absent) {
            return Optional.empty();
        }
    }

    /// Reboots a host, by ssh unless it is this one.
    public void reboot(String host) throws ToolException {
        var command = new ArrayList<>(List.of("systemctl", "reboot"));
        if (!host.equals(thisNode()))
            command.addAll(0, List.of("ssh", "-o", "BatchMode=yes", "--", host));
        runSystemctl(command);
    }

    /// Begins the orderly shutdown of this host.
    public void powerOff() throws ToolException {
        runSystemctl(List.of("systemctl", "poweroff", "--no-block"));
    }

    private void runSystemctl(List<String> command) throws ToolException {
        Result result = programs.run(LIMIT, command);
        if (result.exitCode() != OK)
            throw new ToolException(
                    Reason.FAILED,
                    "`%s` has failed: %s".formatted(String.join(" ", command), result.errors()));
    }

    /// Returns the whole CIB, with its status.
    public Element document() throws ToolException {
        return NodeWriteLog.applied(xml("cibadmin", "--query"));
    }

    /// Deletes the history of a resource, so that it is probed again on all hosts. Nothing is interrupted.
    public void refresh(String resource) throws ToolException {
        runChange("crm_resource", "--refresh", "--resource", resource);
    }

    /// Refreshes a resource on one host only.
    public void refresh(String resource, String host) throws ToolException {
        runChange("crm_resource", "--refresh", "--resource", resource, "--node", host);
    }

    /// Fences a host, and waits for the result.
    public void fence(String host, FenceAction action) throws ToolException {
        String option =
                switch (action) {
                    case OFF -> "--fence";
                    case ON -> "--unfence";
                    case REBOOT -> "--reboot";
                };
        // Pass the cluster's timeout, as the controller does: stonith_admin has a default of its
        // own.
        Duration timeout = FenceDevices.timeout(configured());
        String seconds = String.valueOf(Math.ceilDiv(timeout.toMillis(), 1000));
        Result result =
                programs.run(
                        timeout.plus(FENCING_RESERVE),
                        List.of("stonith_admin", option, host, "--timeout", seconds));
        if (result.exitCode() == TIMEOUT)
            throw new ToolException(Reason.TIMEOUT, "no fence device has done it in time");
        requireSuccess(result, "stonith_admin");
    }

    /// Returns the fence devices that say they can reach the host.
    public List<String> fenceDevices(String host) throws ToolException {
        return xml("stonith_admin", "--list", host, "--output-as=xml")
                .selfAndDescendants()
                .filter(item -> item.is("item"))
                .map(Element::text)
                .toList();
    }

    /// Confirms to the cluster that a lost host is off.
    public void confirmOff(String host) throws ToolException {
        runChange("stonith_admin", "--confirm", host);
    }

    /// Returns the finished fencing attempts, the latest first.
    public List<PastFencing> fencings() throws ToolException {
        var fencings = new ArrayList<PastFencing>();
        for (Element event :
                xml("stonith_admin", "--history", "*", "--verbose", "--output-as=xml")
                        .selfAndDescendants()
                        .filter(it -> it.is("fence_event") && it.attribute("completed").isPresent())
                        .toList())
            fencings.add(
                    FenceHistory.read(event)
                            .orElseThrow(
                                    () -> unknownForm("stonith_admin", "the time of a fencing")));
        fencings.sort(Comparator.comparing(PastFencing::at).reversed());
        return List.copyOf(fencings);
    }

    /// Patches the CIB atomically from `seen` to `changed`. After any other change since `seen`, even of the status, it fails
    /// with [Reason#OUTDATED].
    ///
    /// @param changed must have a higher epoch than `seen`. A section that both leave out, such as the status, is not changed
    /// @param user    the user whom the cluster records, and whose ACLs apply; by default that of this process
    public void change(Element seen, Element changed, Optional<String> user) throws ToolException {
        try (var files = new TemporaryFiles()) {
            String[] comparison = {
                "crm_diff",
                "--original",
                files.write("seen", CibWriter.write(seen)),
                "--new",
                files.write("changed", CibWriter.write(changed))
            };
            Result patch = runUnchecked(comparison);
            if (patch.exitCode() != DIFFERENT) {
                requireSuccess(patch, comparison);
                return;
            }
            String file = files.write("patch", patch.output());
            var command =
                    new ArrayList<>(
                            List.of("cibadmin", "--patch", "--sync-call", "--xml-file", file));
            user.ifPresent(it -> command.addAll(List.of("--user", it)));
            runChange(command.toArray(String[]::new));
        }
    }

    /// Changes a permanent attribute of a host, without an election, and whatever the CIB's version is.
    public void write(NodeAttributeWrite write) throws ToolException {
        var command =
                new ArrayList<>(
                        List.of(
                                "crm_attribute",
                                "--type=nodes",
                                "--node=" + write.host().value(),
                                "--set-name=" + write.setId(),
                                "--id=" + write.id(),
                                "--name=" + write.name(),
                                write.value().map("--update="::concat).orElse("--delete")));
        if (write.setType().equals("utilization")) command.add("--utilization");
        runChange(command.toArray(String[]::new));
    }

    private Element xml(String... command) throws ToolException {
        return parse(command[0], run(command));
    }

    private static Element parse(String tool, Result result) throws ToolException {
        return XmlTreeReader.parse(new StringReader(result.output()), tool)
                .orElseThrow(problem -> unknownForm(tool, problem.toString()));
    }

    private static ToolException unknownForm(String tool, String detail) {
        return new ToolException(
                Reason.FAILED,
                "%s answered in an unknown form (%s). Pacemaker 2.1 or newer is needed."
                        .formatted(tool, detail));
    }

    private Result run(String... command) throws ToolException {
        return requireSuccess(runUnchecked(command), command);
    }

    /// Runs a tool that changes the cluster. A timeout gets a warning, because Pacemaker may have received the change
    /// although the tool has not ended.
    private void runChange(String... command) throws ToolException {
        try {
            run(command);
        } catch (ToolException failure) {
            throw failure.reason() == Reason.TIMEOUT
                    ? failure.followedBy(
                            "The change may have been made all the same: check `systole status` before you repeat it.")
                    : failure;
        }
    }

    /// Runs a tool to its end, and returns the result without checking the exit code.
    private Result runUnchecked(String... command) throws ToolException {
        Result result = programs.runPatiently(LIMIT, List.of(command));
        if (!command[0].equals("cibadmin")) return result;
        // Pacemaker 3 has deprecated these options, so a later release may refuse them.
        var current = new ArrayList<>(List.of(command));
        if (result.exitCode() == USAGE && current.removeAll(List.of("--local", "--sync-call")))
            return runUnchecked(current.toArray(String[]::new));
        // Until 3.0.1, cibadmin exits with ERROR when the CIB manager needed a new copy of the CIB.
        // A retry is safe: a patch names its version, so none applies twice.
        return result.exitCode() == ERROR ? programs.runPatiently(LIMIT, List.of(command)) : result;
    }

    private static Result requireSuccess(Result result, String... command) throws ToolException {
        return switch (result.exitCode()) {
            case OK -> result;
            case NOT_CONNECTED ->
                    throw new ToolException(
                            Reason.NO_CLUSTER,
                            "No cluster answers on this host. Start Pacemaker (systemctl start pacemaker), or run this on a"
                                    + " host where it runs.");
            case INSUFFICIENT_PRIVILEGES ->
                    throw new ToolException(
                            Reason.NOT_ALLOWED,
                            "Only root and members of the group haclient may do this, as far as the ACLs of the cluster let them.");
            case OLD -> throw new ToolException(Reason.OUTDATED, "The CIB has changed meanwhile.");
            case INVALID_CONFIGURATION ->
                    throw new ToolException(
                            Reason.INVALID,
                            "Pacemaker does not accept the configuration: " + result.errors());
            case TIMEOUT ->
                    throw new ToolException(
                            Reason.TIMEOUT,
                            HostSlowness.now()
                                            .explain(
                                                    "The cluster did not answer `%s` in time"
                                                            .formatted(command[0]),
                                                    "it may have no DC (see crm_mon)")
                                    + ".");
            default ->
                    throw new ToolException(
                            Reason.FAILED,
                            "`%s` ended with code %d: %s"
                                    .formatted(
                                            command[0],
                                            result.exitCode(),
                                            result.errors().isEmpty()
                                                    ? result.output()
                                                    : result.errors()));
        };
    }
}
