package io.systole.control.cluster.report;

import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A host's report of its regular service checks. It does not change while all pass. The entries are separated by `|`:
/// `beat N`, `command NAME`, `pass VM`, `fail VM CONFIRMED REACHED SINCE OUTCOME OUTPUT`, `left VM`, `kept VM REASON`,
/// `watch VM UNTIL STAGE FORCED` and `arrived VM`.
///
/// @param beat     changes now and then while any host sees a failure, to show that this one still checks
/// @param commands the programs that `command:NAME` can run on this host
/// @param left     the VMs that have migrated away, and whose check had passed since their boot
/// @param kept     by VM, why this host does not restart it although its check fails
/// @param arrived  the VMs that have passed another host's [ArrivalWatch] here
public record ServiceReport(
        long beat,
        List<String> commands,
        Map<String, ServiceObservation> observations,
        List<String> left,
        Map<String, String> kept,
        Map<String, ArrivalWatch> watches,
        List<String> arrived) {
    public static final ReportType<ServiceReport> TYPE =
            new ReportType<>("systole-services", ServiceReport::parse, ServiceReport::format);
    public static final ServiceReport EMPTY =
            new ServiceReport(0, List.of(), Map.of(), List.of(), Map.of(), Map.of(), List.of());

    /// Returns why the hosts withhold restarts, by VM, each as a sentence.
    public static Map<String, String> withheldRestarts(List<HostReport<ServiceReport>> reports) {
        var all = new TreeMap<String, String>();
        for (ServiceReport report : byHost(reports).values())
            report.kept.forEach((vm, cause) ->
                    all.putIfAbsent(vm, "It is not restarted, because %s.".formatted(cause)));
        return all;
    }

    /// From this length on, texts are left out: the report is one argument of a program.
    private static final int LONG = 20_000;

    private static final Pattern FAILURE =
            Pattern.compile("(true|false) (true|false) (\\d{1,12}) (.*)");

    public Optional<ServiceObservation> about(String vm) {
        return Optional.ofNullable(observations.get(vm));
    }

    /// Whether the VM's `migrate_from` has to wait.
    public static boolean holdArrival(Collection<ServiceReport> reports, String vm, Instant now) {
        return reports.stream()
                .flatMap(it -> Stream.ofNullable(it.watches.get(vm)))
                .anyMatch(it -> it.stage() == ArrivalWatch.Stage.HELD && it.isValid(now));
    }

    /// Whether any report has an [ArrivalWatch]. It parses none.
    public static boolean isAnyWatching(ReportAttributes attributes) {
        return attributes.values().getOrDefault(TYPE.attribute(), Map.of()).values().stream()
                .anyMatch(it -> it.contains("|watch "));
    }

    /// Returns the reports of the hosts that are online.
    public static Map<NodeName, ServiceReport> byHost(List<HostReport<ServiceReport>> reports) {
        var known = new LinkedHashMap<NodeName, ServiceReport>();
        reports.forEach(it -> it.current().ifPresent(report -> known.put(it.host(), report)));
        return known;
    }

    public String format() {
        var text = new StringBuilder("beat " + beat);
        commands.forEach(it -> text.append("|command ").append(it));
        observations.forEach((vm, it) ->
                text.append(
                        it.passes()
                                ? "|pass " + vm
                                : "|fail %s %s %s %d %s"
                                        .formatted(
                                                vm,
                                                it.isConfirmed(),
                                                it.hasReached(),
                                                it.since().getEpochSecond(),
                                                text.length() < LONG
                                                        ? safe(it.result().format())
                                                        : it.result().outcome())));
        watches.forEach((vm, it) -> text.append("|watch " + vm + " " + it.format()));
        arrived.forEach(it -> text.append("|arrived ").append(it));
        left.forEach(it -> text.append("|left ").append(it));
        kept.forEach((vm, reason) ->
                text.append(text.length() < LONG ? "|kept " + vm + " " + safe(reason) : ""));
        return text.toString();
    }

    private static String safe(String text) {
        return text.replaceAll("[|\\p{Cntrl}]", " ").replace('"', '\'').strip();
    }

    /// Skips unknown entries, because a later version may have written them.
    private static Optional<ServiceReport> parse(NodeName host, String text) {
        String[] entries = text.split("\\|", -1);
        if (!entries[0].matches("beat \\d{1,18}")) return Optional.empty();
        var commands = new ArrayList<String>();
        var observations = new LinkedHashMap<String, ServiceObservation>();
        var left = new ArrayList<String>();
        var kept = new LinkedHashMap<String, String>();
        var watches = new LinkedHashMap<String, ArrivalWatch>();
        var arrived = new ArrayList<String>();
        for (String entry : entries) {
            String[] words = (entry + "  ").split(" ", 3);
            switch (words[0]) {
                case "command" -> commands.add(words[1]);
                case "pass" -> observations.put(words[1], ServiceObservation.passing(host));
                case "watch" ->
                        ArrivalWatch.parse(words[2]).ifPresent(it -> watches.put(words[1], it));
                case "arrived" -> arrived.add(words[1]);
                case "left" -> left.add(words[1]);
                case "kept" -> kept.put(words[1], ForeignText.plain(words[2]).strip());
                case "fail" -> {
                    Matcher it = FAILURE.matcher(words[2]);
                    if (it.matches())
                        observations.put(
                                words[1],
                                new ServiceObservation(
                                        host,
                                        CheckResult.parse(it.group(4)),
                                        Boolean.parseBoolean(it.group(1)),
                                        Boolean.parseBoolean(it.group(2)),
                                        Instant.ofEpochSecond(Long.parseLong(it.group(3)))));
                }
                default -> {}
            }
        }
        return Optional.of(
                new ServiceReport(
                        Long.parseLong(entries[0].split(" ")[1]),
                        commands,
                        observations,
                        left,
                        kept,
                        watches,
                        arrived));
    }
}
