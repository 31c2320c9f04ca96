package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.Interval;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.ParameterDigest;
import io.systole.model.Task;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.service.ServiceHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The configuration of a VM's service check (`systole check`), in the VM's meta-attributes. The resource agents run the check
/// after a start or a migration, by the script `check-guest`, and `systoled` runs it regularly.
///
/// @param spec         what is tested: the text of a [ServiceCheck]
/// @param timeout      for how long the service is awaited after a start
/// @param interval     between regular attempts; zero if they are disabled, and empty if it is not set
/// @param restartAfter for how long it must fail until the VM is restarted; empty for never
/// @param pausedUntil  the end of `--pause`
public record CheckSettings(
        String spec,
        Duration timeout,
        Optional<Duration> interval,
        Optional<Duration> restartAfter,
        Optional<Instant> pausedUntil) {

    public static final String SCRIPT = "/usr/lib/systole/check-guest";
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

    private static final String TIMEOUT = "service-check-timeout";
    private static final String INTERVAL = "service-check-interval";
    private static final String RESTART = "service-check-restart-after";
    private static final String PAUSE = "service-check-paused-until";
    private static final String PARAMETER = "monitor_scripts";

    /// The meta-attribute with the digest of the VM's parameters just after the script was added. While the digest matches,
    /// `status` knows that the changed parameters need no restart ([#isOnlyChange]).
    private static final String DIGEST = "service-check-digest";

    /// The margin of the start timeout beyond the wait for the service: time to start the guest, and to end the script.
    private static final Duration START_RESERVE = Duration.ofSeconds(90);

    /// Creates a check that runs only after a start or a migration.
    public CheckSettings(String spec, Duration timeout) {
        this(spec, timeout, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static Optional<CheckSettings> of(Element document, String vm) {
        return ResourceSettings.find(document, vm).flatMap(CheckSettings::of);
    }

    /// Returns the checks by VM, in the order of the configuration.
    public static Map<String, CheckSettings> all(Element document) {
        var all = new LinkedHashMap<String, CheckSettings>();
        ResourceSettings.all(document).forEach(vm -> of(vm).ifPresent(it -> all.put(vm.id(), it)));
        return all;
    }

    /// A value that was set by hand and can't be read counts as absent.
    public static Optional<CheckSettings> of(Element vm) {
        Function<String, Optional<Duration>> time =
                name ->
                        ResourceSettings.value(vm, name)
                                .flatMap(Interval::parse)
                                .map(Interval::toDuration);
        return ResourceSettings.value(vm, ServiceHealth.CHECK)
                .map(spec ->
                        new CheckSettings(
                                spec,
                                time.apply(TIMEOUT)
                                        .filter(Duration::isPositive)
                                        .orElse(DEFAULT_TIMEOUT),
                                time.apply(INTERVAL),
                                time.apply(RESTART).filter(Duration::isPositive),
                                ResourceSettings.value(vm, PAUSE)
                                        .filter(it -> it.matches("\\d{1,12}"))
                                        .map(it -> Instant.ofEpochSecond(Long.parseLong(it)))));
    }

    public ServiceCheck check() {
        return ServiceCheck.parse(spec);
    }

    public boolean isRegular() {
        return interval.filter(Duration::isPositive).isPresent();
    }

    public static boolean isRegular(Element document, String vm) {
        return of(document, vm).filter(it -> it.isRegular()).isPresent();
    }

    public boolean isPaused(Instant now) {
        return pausedUntil.filter(now::isBefore).isPresent();
    }

    private static Element with(Element document, String vm, String name, Optional<String> value) {
        if (ResourceSettings.value(document, vm, name).equals(value)) return document;
        return value.map(it -> ResourceSettings.with(document, vm, name, it))
                .orElseGet(() -> ResourceSettings.without(document, vm, name));
    }

    /// Returns the CIB in which the VM has this check. If it replaces a different check, that check's noted failure is discarded.
    public Element in(Snapshot cluster, String vm) {
        Element changed = cluster.document();
        if (of(changed, vm).filter(it -> it.spec.equals(spec)).isEmpty())
            changed =
                    ResourceSettings.with(
                            FailedCheckNotes.without(changed, vm), vm, ServiceHealth.CHECK, spec);
        changed = with(changed, vm, TIMEOUT, Optional.of(timeout.toSeconds() + "s"));
        changed = with(changed, vm, INTERVAL, interval.map(it -> it.toSeconds() + "s"));
        changed = with(changed, vm, RESTART, restartAfter.map(it -> it.toSeconds() + "s"));
        changed =
                with(changed, vm, PAUSE, pausedUntil.map(it -> Long.toString(it.getEpochSecond())));
        // Nothing would end such a report.
        if (isPaused(cluster.now()) || (!isRegular() && isRegular(cluster.document(), vm)))
            changed = FailedCheckNotes.without(changed, vm);
        var scripts = new ArrayList<>(scripts(cluster, vm));
        if (!scripts.contains(SCRIPT)) {
            scripts.add(SCRIPT);
            changed =
                    ResourceSettings.withParameter(
                            changed, vm, PARAMETER, String.join(" ", scripts));
            // Without on-change=keep, the new parameter would restart the VM.
            if (cluster.observe().metaAttribute(vm, "on-change").isEmpty())
                changed = ResourceSettings.with(changed, vm, "on-change", "keep");
            changed = withDigest(cluster, changed, vm);
        }
        Duration present = cluster.observe().timeout(vm, Task.START);
        return withStart(changed, vm, present, timeout.plus(START_RESERVE));
    }

    /// Stores the [#DIGEST] if the VM runs, unless `on-change=keep` has kept it running through an earlier change of its
    /// parameters. That change still awaits a restart, which the digest would hide.
    private static Element withDigest(Snapshot before, Element changed, String vm) {
        return before.observe().primitives().stream()
                .filter(it -> it.id().equals(vm) && !it.keptAfterChange())
                .flatMap(it -> it.nodes().stream())
                .findFirst()
                .map(host ->
                        ResourceSettings.with(
                                changed, vm, DIGEST, digest(before.with(changed), vm, host)))
                .orElse(changed);
    }

    private static String digest(Snapshot cluster, String vm, NodeName host) {
        return ParameterDigest.of(
                ParameterDigest.parametersAmong(
                        cluster.observe().parameters(vm, host), /* recurring= */ false));
    }

    /// Whether the VM's parameters have changed only by the script, which needs no restart.
    public static boolean isOnlyChange(Snapshot cluster, String vm, NodeName host) {
        return ResourceSettings.value(cluster.document(), vm, DIGEST)
                .filter(it -> it.equals(digest(cluster, vm, host)))
                .isPresent();
    }

    /// Adds a start operation, or raises its timeout. The script can recognize a start only if that operation is configured.
    ///
    /// @param present the start timeout that applies now
    /// @param needed  the least start timeout that leaves time for the check
    private static Element withStart(
            Element document, String vm, Duration present, Duration needed) {
        String timeout = Math.max(present.toSeconds(), needed.toSeconds()) + "s";
        String id = CibValues.unusedIds(document).apply(vm + "-start-for-check");
        Element newStart = Element.of("op", "id", id, "name", "start", "interval", "0s");
        boolean isLongEnough = present.compareTo(needed) >= 0;
        // `TreeEdit.child` changes the first matching child, or else changes and adds its third
        // argument. So `start` is `newStart` only if no start operation was found.
        return ResourceSettings.changing(
                document,
                vm,
                resource ->
                        TreeEdit.child(
                                resource,
                                it -> it.is("operations") && it.attribute("id-ref").isEmpty(),
                                Element.of("operations"),
                                operations ->
                                        TreeEdit.child(
                                                operations,
                                                it -> it.attribute("name", "").equals("start"),
                                                newStart,
                                                start ->
                                                        isLongEnough && start != newStart
                                                                ? start
                                                                : start.with("timeout", timeout))));
    }

    /// Returns the CIB without the VM's check. The script stays if a `migration-check` needs it.
    public static Element removed(Snapshot cluster, String vm) {
        Element changed = FailedCheckNotes.without(cluster.document(), vm);
        for (String name :
                List.of(
                        ServiceHealth.CHECK,
                        TIMEOUT,
                        INTERVAL,
                        RESTART,
                        PAUSE,
                        DIGEST,
                        AutomaticRestarts.ATTRIBUTE))
            changed = ResourceSettings.without(changed, vm, name);
        var scripts = new ArrayList<>(scripts(cluster, vm));
        if (cluster.observe().metaAttribute(vm, ArrivalMonitor.NAME).isPresent()
                || !scripts.remove(SCRIPT)) return changed;
        if (!scripts.isEmpty())
            return ResourceSettings.withParameter(
                    changed, vm, PARAMETER, String.join(" ", scripts));
        return ResourceSettings.changing(
                changed,
                vm,
                resource ->
                        resource.withChildren(
                                resource.children().stream()
                                        .map(it ->
                                                it.is("instance_attributes")
                                                        ? TreeEdit.withoutPair(it, PARAMETER)
                                                        : it)
                                        .toList()));
    }

    /// Returns the VM's scripts as they are set for the first host. [#obstacle] finds hosts on which the script is missing.
    private static List<String> scripts(Snapshot cluster, String vm) {
        return cluster.hosts().stream()
                .limit(1)
                .flatMap(host -> scripts(cluster.observe().parameters(vm, host)).stream())
                .toList();
    }

    /// Returns the scripts that the agent runs with these parameters.
    public static List<String> scripts(Map<String, String> parameters) {
        String all = parameters.getOrDefault(PARAMETER, "").strip();
        return all.isEmpty() ? List.of() : List.of(all.split("\\s+"));
    }

    /// Returns why the check would not work for the VM as it is configured.
    public Optional<String> obstacle(Snapshot cluster, String vm) {
        var observed = cluster.observe();
        Optional<GuestKind> kind = observed.guestKind(vm);
        if (kind.isEmpty())
            return Optional.of(
                    "%s can't have a check: only single VMs of the agents VirtualDomain and Xen can."
                            .formatted(vm));
        if (check() instanceof ServiceCheck.Invalid(var message)) return Optional.of(message);
        if (check() instanceof ServiceCheck.Command(var name)) {
            var lacking =
                    cluster.hostReports(ServiceReport.TYPE).stream()
                            .filter(it ->
                                    it.current()
                                            .filter(report -> report.commands().contains(name))
                                            .isEmpty())
                            .toList();
            // A saved CIB has no reports.
            if (!lacking.isEmpty() && !cluster.reports().attributes().equals(ReportAttributes.NONE))
                return Optional.of(
                        "systoled has not found %s/%s on %s. It must be executable, and only root may be able to change it."
                                .formatted(
                                        ServiceCheck.Command.DIRECTORY,
                                        name,
                                        NameList.and(
                                                lacking.stream().map(HostReport::host).toList())));
        }
        if (cluster.hosts().stream()
                .anyMatch(host -> !scripts(observed.parameters(vm, host)).contains(SCRIPT)))
            return Optional.of(
                    "The parameter %s of %s lacks %s on a host.".formatted(PARAMETER, vm, SCRIPT));
        if (!kind.get().has(GuestCapability.GUEST_AGENT) && spec.startsWith("agent"))
            return Optional.of(
                    "%s is a Xen guest, and has no QEMU guest agent. Check it over the network, as by http://."
                            .formatted(vm));
        return observed.isMonitored(vm)
                ? Optional.empty()
                : Optional.of(
                        "%s has no recurring monitor, which must repeat the check. To add one: pcs resource op add %1$s monitor interval=10s timeout=30s"
                                .formatted(vm));
    }

    /// Parses the output of the script's `now` command.
    public static Reported<Optional<FailedCheck>> result(
            String vm, NodeName host, Instant now, String text) {
        String[] lines = (text + "\n").split("\n", 2);
        return switch (lines[0]) {
            case "passed" -> new Reported.Known<>(Optional.empty());
            case "failed", "not-checked" ->
                    new Reported.Known<>(
                            Optional.of(
                                    new FailedCheck(
                                            vm,
                                            host,
                                            now,
                                            FailedCheck.Occasion.OTHER,
                                            /* hasRun= */ lines[0].equals("failed"),
                                            lines[1])));
            default ->
                    new Reported.Unknown<>(
                            text.isBlank()
                                    ? "the check on %s has printed nothing".formatted(host)
                                    : host + ": " + text.strip().replace('\n', ' '));
        };
    }

    /// Returns the hosts that are online and may lack the script. Without a precheck report, nothing shows that Systole is
    /// installed on a host.
    public static List<NodeName> hostsWithoutReport(Snapshot cluster) {
        return cluster.clusterNodes().stream()
                .filter(it ->
                        CibValues.isOnline(cluster.document(), it)
                                && cluster.reports().prechecks().boot(it).isEmpty())
                .toList();
    }
}
