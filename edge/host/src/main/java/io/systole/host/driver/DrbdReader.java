package io.systole.host.driver;

import io.systole.cib.document.Element;
import io.systole.cib.status.DrbdReport;
import io.systole.cib.status.DrbdReport.Disk;
import io.systole.cib.status.DrbdReport.Fencing;
import io.systole.cib.status.DrbdReport.Link;
import io.systole.host.files.FileErrors;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the state of DRBD 8.4 or 9 with its tools. Thread-safe.
public final class DrbdReader {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /// One line of `drbdsetup events2`, such as `exists device name:r0 minor:0 disk:UpToDate`.
    private record Entry(List<String> words) {
        boolean is(String kind) {
            return words.get(1).equals(kind);
        }

        String value(String name) {
            return words.stream()
                    .filter(it -> it.startsWith(name + ":"))
                    .map(it -> it.substring(name.length() + 1))
                    .findFirst()
                    .orElse("");
        }
    }

    private static final Pattern STATES =
            Pattern.compile("\\d+: cs:\\S+( ro:\\S+ ds:\\S+)?| oos:0");

    private static final Pattern FENCING =
            Pattern.compile("\\sfencing\\s+resource|\\squorum\\s+(majority|all|\\d)");

    /// Stands for the handler that reads the disk states in `/proc/drbd`, where DRBD 9 has none.
    private static final String OLD_HANDLER = "old-handler";

    private boolean isDrbd9;
    private List<String> states = List.of();
    private List<DrbdReport> reports = List.of();
    private final HostSystem host;
    private final Map<String, Fencing> fencing = new HashMap<>();

    public DrbdReader(Programs programs, Path root) {
        host = new HostSystem(programs, root);
    }

    /// @param isFresh whether the configuration must be read again
    public synchronized List<DrbdReport> read(boolean isFresh) throws IOException {
        // The tools would try to load the module.
        if (!FileErrors.exists(host.root().resolve("proc/drbd"))) return List.of();
        // DRBD 8.4 shows its states there, so no tool has to run while they stay the same.
        String text = Files.readString(host.root().resolve("proc/drbd"));
        List<String> present = STATES.matcher(text).results().map(MatchResult::group).toList();
        isDrbd9 = present.isEmpty() && text.startsWith("version: 9");
        if (isFresh || present.isEmpty() || !present.equals(states)) reports = askTools(isFresh);
        states = present;
        return reports;
    }

    private List<DrbdReport> askTools(boolean isFresh) throws IOException {
        Map<String, List<Entry>> resources =
                host.run(
                                "drbdsetup events2",
                                LIMIT,
                                List.of("drbdsetup", "events2", "--now", "--statistics", "all"))
                        .lines()
                        .map(it -> new Entry(List.of(it.strip().split(" +"))))
                        .filter(it -> it.words.size() > 2 && it.value("name").matches("[\\w.+-]+"))
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.value("name"), TreeMap::new, Collectors.toList()));
        if (isFresh || !fencing.keySet().containsAll(resources.keySet()))
            readFencing(resources.keySet());
        if (isFresh && !resources.isEmpty()) compareWithKernel(resources);
        return resources.entrySet().stream().map(it -> report(it.getKey(), it.getValue())).toList();
    }

    /// A changed file takes effect only with `drbdadm adjust`. A resource that is still starting has no such setting yet.
    private void compareWithKernel(Map<String, List<Entry>> resources) {
        String all;
        try {
            all = host.run("drbdsetup show", LIMIT, List.of("drbdsetup", "show", "all"));
        } catch (IOException unreadable) {
            // The states must still be reported.
            fencing.replaceAll((_, it) -> it == Fencing.NONE ? it : Fencing.UNKNOWN);
            return;
        }
        for (String settings : all.split("(?m)^resource ")) {
            String name = settings.split(" ", 2)[0].replace("\"", "");
            DrbdReport report = report(name, resources.getOrDefault(name, List.of()));
            if (report.disk() != Disk.CURRENT || report.link() != Link.CONNECTED) continue;
            if (!FENCING.matcher(settings).find()) fencing.put(name, Fencing.NONE);
            else if (report.fencing() == Fencing.STONITH && settings.contains("resource-only"))
                fencing.put(name, Fencing.RESOURCE);
        }
    }

    private DrbdReport report(String name, List<Entry> entries) {
        List<Entry> devices = entries.stream().filter(it -> it.is("device")).toList();
        List<Entry> connections = entries.stream().filter(it -> it.is("connection")).toList();
        List<Entry> lost =
                connections.stream()
                        .filter(it -> !it.value("connection").equals("Connected"))
                        .toList();
        Link link =
                lost.size() < connections.size()
                        ? Link.CONNECTED
                        : lost.stream().allMatch(it -> it.value("connection").equals("StandAlone"))
                                ? Link.STANDALONE
                                : Link.CONNECTING;
        // When two copies meet again, the older one counts as up to date until they have compared
        // their data.
        boolean isTarget =
                entries.stream()
                        .anyMatch(it ->
                                it.value("replication")
                                        .matches(
                                                "WFBitMapT|WFSyncUUID|StartingSyncT|SyncTarget|PausedSyncT|Behind"));
        Disk disk =
                isTarget
                        ? Disk.BEHIND
                        : devices.stream()
                                .map(DrbdReader::disk)
                                .max(Comparator.naturalOrder())
                                .orElse(Disk.BEHIND);
        return new DrbdReport(
                name,
                disk,
                link,
                fencing.getOrDefault(name, Fencing.UNKNOWN),
                devices.stream().map(it -> it.value("minor")).toList(),
                link == Link.CONNECTED
                        ? lost.stream().map(it -> it.value("conn-name")).toList()
                        : List.of(),
                disk == Disk.CURRENT
                        && !lost.isEmpty()
                        && lost.stream().allMatch(it -> lacksWrites(it, entries)));
    }

    private static boolean lacksWrites(Entry connection, List<Entry> entries) {
        return entries.stream()
                .anyMatch(it ->
                        it.is("peer-device")
                                && it.value("conn-name").equals(connection.value("conn-name"))
                                && it.value("out-of-sync").matches("[1-9]\\d*"));
    }

    private static Disk disk(Entry device) {
        if (device.value("quorum").equals("no")) return Disk.INQUORATE;
        return switch (device.value("disk")) {
            case "UpToDate" -> Disk.CURRENT;
            case "Diskless" -> device.value("client").equals("yes") ? Disk.CLIENT : Disk.FAILED;
            case "Failed", "Detaching" -> Disk.FAILED;
            default -> Disk.BEHIND;
        };
    }

    private void readFencing(Set<String> resources) {
        fencing.clear();
        resources.forEach(it -> fencing.put(it, Fencing.UNKNOWN));
        try {
            // The tool does not escape the commands of handlers.
            Element configuration =
                    HostSystem.parseXml(
                            host.run(
                                            "drbdadm dump-xml",
                                            LIMIT,
                                            List.of("drbdadm", "dump-xml", "all"))
                                    .replaceAll(
                                            "(?m)value=\".*/crm-fence-peer\\.sh\\b.*\"/>$",
                                            "value=\"" + OLD_HANDLER + "\"/>")
                                    .replaceAll(
                                            "(?m)value=\"(?![\\w-]*\"/>$).*\"/>$",
                                            "value=\"text\"/>"),
                            "DRBD's configuration");
            for (Element it : configuration.children("resource").toList())
                fencing.put(
                        it.attribute("name", ""),
                        fencing(Stream.concat(configuration.children("common"), Stream.of(it))));
        } catch (IOException unreadable) {
            // `status` says that it is unknown.
        }
    }

    private Fencing fencing(Stream<Element> sections) {
        var options = new HashMap<String, String>();
        sections.flatMap(Element::selfAndDescendants)
                .filter(it -> it.is("option"))
                .forEach(it -> options.put(it.attribute("name", ""), it.attribute("value", "")));
        if (isDrbd9
                && OLD_HANDLER.equals(options.get("fence-peer"))
                && options.getOrDefault("fencing", "").startsWith("resource"))
            return Fencing.BROKEN;
        if (!options.getOrDefault("quorum", "off").equals("off")) return Fencing.QUORUM;
        if (!options.containsKey("fence-peer")) return Fencing.NONE;
        return switch (options.getOrDefault("fencing", "")) {
            case "resource-and-stonith" -> Fencing.STONITH;
            case "resource-only" -> Fencing.RESOURCE;
            default -> Fencing.NONE;
        };
    }
}
