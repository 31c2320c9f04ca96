package io.systole.control.cluster.report;

import io.systole.model.ForeignText;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A migration precheck that has not run, or whose result is not current. It causes a warning, never a refusal.
///
/// @param host      the host that should have run it; empty for all
/// @param resources empty for all VMs
/// @param target    the other host, if a connection was to be tested
/// @param detail    the error, if there is one
public record MissedPrecheck(
        Reason reason,
        Optional<NodeName> host,
        List<String> resources,
        Optional<NodeName> target,
        String detail) {
    private static final int MAX_WARNINGS = 5;

    public MissedPrecheck {
        detail = ForeignText.plain(detail);
    }

    /// Why a precheck is missing. [MissedPrecheck#warning] has the sentence for each.
    public enum Reason {
        REPORTS_UNREADABLE,
        NO_REPORT,
        LATE,
        /// The request to repeat the prechecks could not be published.
        NOT_ASKED,
        /// The host's `systoled` has ended just now, and may be restarting.
        RESTARTING,
        ENDED,
        /// The host's report was too long, and has been cut off.
        TRUNCATED,
        /// An error has prevented the check of the VM's files.
        FILES,
        /// The cluster has yet to start the VM's storage or network on the host.
        NOT_READY,
        CONNECTION,
        CONNECTION_PENDING,
        /// Test frames could not be sent, or their loss proves nothing.
        NETWORK
    }

    /// The warning about all prechecks that were missed for one reason.
    public record Warning(Reason reason, String sentence, String advice) {}

    public static MissedPrecheck of(Reason reason, NodeName host, String detail) {
        return new MissedPrecheck(
                reason,
                Optional.of(host),
                /* resources= */ List.of(),
                /* target= */ Optional.empty(),
                detail);
    }

    /// Returns whether this missed precheck affects a migration. A precheck missed on the source counts, too, because the
    /// target's results are compared with the source's.
    public boolean concerns(String vm, NodeName from, NodeName to) {
        boolean isOnTheWay =
                target.isPresent()
                        ? target.get().equals(to) && host.equals(Optional.of(from))
                        : host.map(it -> it.equals(from) || it.equals(to)).orElse(true);
        return isOnTheWay && (resources.isEmpty() || resources.contains(vm));
    }

    /// Returns a copy that concerns only these VMs.
    public MissedPrecheck about(List<String> vms) {
        return new MissedPrecheck(reason, host, vms, target, detail);
    }

    /// Returns a warning for each reason and error. If there are too many, the last warning only counts the rest.
    public static List<Warning> warnings(List<MissedPrecheck> missed) {
        var alike =
                missed.stream()
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.reason() + it.detail(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        var warnings =
                new ArrayList<>(alike.values().stream().map(MissedPrecheck::warning).toList());
        if (warnings.size() <= MAX_WARNINGS) return warnings;
        var rest = warnings.subList(MAX_WARNINGS - 1, warnings.size());
        var summary =
                new Warning(
                        rest.getFirst().reason(),
                        "Checks have not run for %d more reasons.".formatted(rest.size()),
                        "`GET /v1/checks` lists them all.");
        rest.clear();
        warnings.add(summary);
        return warnings;
    }

    private static Warning warning(List<MissedPrecheck> alike) {
        Reason reason = alike.getFirst().reason();
        String detail = alike.getFirst().detail();
        String hosts = names(alike.stream().flatMap(it -> it.host().stream()).toList());
        String targets = names(alike.stream().flatMap(it -> it.target().stream()).toList());
        String vms = names(alike.stream().flatMap(it -> it.resources().stream()).toList());
        String sentence =
                switch (reason) {
                    case REPORTS_UNREADABLE ->
                            "Migrations were not checked: the hosts' reports can't be read (%s)."
                                    .formatted(detail);
                    case NO_REPORT ->
                            "Migrations were not checked on %s: systoled has not reported."
                                    .formatted(hosts);
                    case LATE ->
                            "The checks on %s are late, so earlier findings are used."
                                    .formatted(hosts);
                    case NOT_ASKED ->
                            "The checks on %s could not be repeated (%s), so earlier findings are used."
                                    .formatted(hosts, detail);
                    case RESTARTING ->
                            "systoled on %s has just ended, so its earlier findings are used."
                                    .formatted(hosts);
                    case ENDED ->
                            "systoled on %s has ended, so its earlier findings are used."
                                    .formatted(hosts);
                    case TRUNCATED ->
                            "Some findings on %s are unknown: the report is too long."
                                    .formatted(hosts);
                    case FILES ->
                            "The files of %s were not checked on %s: %s."
                                    .formatted(vms, hosts, detail);
                    case NOT_READY ->
                            "The files of %s were not checked on %s: resources that they need don't run there yet."
                                    .formatted(vms, hosts);
                    case CONNECTION ->
                            "The connection for migrations from %s to %s was not tested: %s."
                                    .formatted(hosts, targets, detail);
                    case NETWORK ->
                            "The network of %s was not confirmed from %s%s: %s."
                                    .formatted(
                                            vms,
                                            hosts,
                                            targets.isEmpty() ? "" : " to " + targets,
                                            detail);
                    case CONNECTION_PENDING ->
                            "The test of the connection for migrations from %s to %s is late."
                                    .formatted(hosts, targets);
                };
        return new Warning(reason, sentence, advice(reason));
    }

    private static String advice(Reason reason) {
        return "Systole may then attempt a migration that can't succeed. "
                + switch (reason) {
                    case REPORTS_UNREADABLE, NOT_ASKED ->
                            "Try again as root on a host of the cluster.";
                    case NO_REPORT, RESTARTING, ENDED -> "Check `systemctl status systoled` there.";
                    case LATE, CONNECTION_PENDING ->
                            "Try again; if it stays so, look for a hung mount or a high load there.";
                    case TRUNCATED, FILES, NOT_READY ->
                            "Compare the definitions, disks and bridges yourself.";
                    case NETWORK ->
                            "Check that the hosts share this network. The cluster option network-test=false ends the test.";
                    case CONNECTION -> "Try the connection yourself, as root.";
                };
    }

    private static String names(List<?> things) {
        return NameList.and(things.stream().distinct().toList());
    }
}
