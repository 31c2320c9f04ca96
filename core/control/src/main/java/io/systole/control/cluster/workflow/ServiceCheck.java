package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.Interval;
import io.systole.model.NodeName;
import io.systole.model.ParameterDigest;
import io.systole.model.Task;
import io.systole.scheduler.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.service.ServiceHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The configuration of a VM's service check (`systole check`), which tests whether the service in the guest is up. The
/// resource agents run the script `check-guest`, which reads this configuration from the VM's meta-attributes.
///
/// @param spec    what is tested, in one of the [#FORMS]
/// @param timeout for how long the service is awaited after a start
public record ServiceCheck(String spec, Duration timeout) {

    public static final String SCRIPT = "/usr/lib/systole/check-guest";
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);
    public static final String FORMS = "tcp://HOST:PORT, http://…, https://…, agent or agent:/PATH";

    private static final String TIMEOUT = "service-check-timeout";
    private static final String PARAMETER = "monitor_scripts";

    /// The meta-attribute with the digest of the VM's parameters just after the script was added. While the digest matches,
    /// `status` knows that the changed parameters need no restart ([#isOnlyChange]).
    private static final String DIGEST = "service-check-digest";

    /// The margin of the start timeout beyond the wait for the service: time to start the guest, and to end the script.
    private static final Duration START_RESERVE = Duration.ofSeconds(90);

    private static final String HOST = "(?:\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])";
    private static final String PATH = "[\\p{Graph}&&[^'\"\\\\]]*";
    private static final Pattern SPEC =
            Pattern.compile(
                    "tcp://%1$s:(\\d{1,5})|https?://%1$s(?::(\\d{1,5}))?(?:[/?]%2$s)?|agent(?::/%2$s[\\w])?"
                            .formatted(HOST, PATH));

    /// Returns an error message if the text is no valid check.
    public static Optional<String> validationError(String spec) {
        if (spec.matches("https?://[^/]*@.*"))
            return Optional.of(
                    "A check can't have a user or a password: all who may read the configuration would see it.");
        var match = SPEC.matcher(spec);
        if (!match.matches())
            return Optional.of(
                    "'%s' is no check. Give %s, without spaces or quotes.".formatted(spec, FORMS));
        return Optional.ofNullable(match.group(1))
                .or(() -> Optional.ofNullable(match.group(2)))
                .map(Integer::parseInt)
                .filter(port -> port < 1 || port > 65_535)
                .map("There is no port %d. Give one from 1 to 65535."::formatted);
    }

    /// Returns an error message if the timeout is out of range.
    public static Optional<String> validationError(Duration timeout) {
        return timeout.toSeconds() < 1 || timeout.compareTo(Duration.ofHours(1)) > 0
                ? Optional.of(
                        "The timeout must be from 1s to 1h: dependants stay down while they wait.")
                : Optional.empty();
    }

    public static Optional<ServiceCheck> of(Element document, String vm) {
        Duration timeout =
                ResourceSettings.value(document, vm, TIMEOUT)
                        .flatMap(Interval::parse)
                        .map(Interval::toDuration)
                        .orElse(DEFAULT_TIMEOUT);
        return ResourceSettings.value(document, vm, ServiceHealth.CHECK)
                .map(it -> new ServiceCheck(it, timeout));
    }

    /// Returns the CIB in which the VM has this check. If it replaces a different check, that check's noted failure is discarded.
    public Element in(Snapshot cluster, String vm) {
        Element changed = cluster.document();
        if (of(changed, vm).filter(it -> it.spec.equals(spec)).isEmpty())
            changed =
                    ResourceSettings.with(
                            FailedCheckNotes.without(changed, vm), vm, ServiceHealth.CHECK, spec);
        if (!ResourceSettings.value(changed, vm, TIMEOUT)
                .equals(Optional.of(timeout.toSeconds() + "s")))
            changed = ResourceSettings.with(changed, vm, TIMEOUT, timeout.toSeconds() + "s");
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
        for (String name : List.of(ServiceHealth.CHECK, TIMEOUT, DIGEST))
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
        if (validationError(spec).isPresent()) return validationError(spec);
        if (cluster.hosts().stream()
                .anyMatch(host -> !scripts(observed.parameters(vm, host)).contains(SCRIPT)))
            return Optional.of(
                    "The parameter %s of %s lacks %s on a host.".formatted(PARAMETER, vm, SCRIPT));
        if (!kind.get().has(GuestCapability.GUEST_AGENT) && spec.startsWith("agent"))
            return Optional.of(
                    "%s is a Xen guest, and has no QEMU guest agent. Check it by tcp:// or http://."
                            .formatted(vm));
        return observed.isMonitored(vm)
                ? Optional.empty()
                : Optional.of(
                        "%s has no recurring monitor, which must repeat the check. To add one: pcs resource op add %1$s monitor interval=10s timeout=30s"
                                .formatted(vm));
    }

    /// Parses the output of the script's `now` command. The script of an earlier version prints nothing.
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
                                    ? "%s has an earlier version of Systole".formatted(host)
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
