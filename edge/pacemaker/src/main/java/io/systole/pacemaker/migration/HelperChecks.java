package io.systole.pacemaker.migration;

import io.systole.control.migration.CheckResult;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.report.MigrationProblem;
import io.systole.control.report.MissedCheck.Reason;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.RootHelper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The checks that the root helper makes. What it leaves unanswered is [CheckResult.Unchecked].
record HelperChecks(RootHelper helper) {
    /// The parameters from which the agents make the address of the target.
    private static final List<String> CONNECTION =
            List.of(
                    "hypervisor",
                    "remoteuri",
                    "migration_transport",
                    "migration_user",
                    "migration_network_suffix",
                    "node_ip_attribute");

    /// The guests that would migrate over the same connections.
    static Collection<List<Guest>> byConnection(List<Guest> guests) {
        return guests.stream()
                .collect(
                        Collectors.groupingBy(
                                HelperChecks::connection, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static List<String> connection(Guest guest) {
        return Stream.concat(
                        Stream.of(guest.isXen() ? "xen" : "libvirt"),
                        CONNECTION.stream().map(it -> guest.parameters().getOrDefault(it, "")))
                .toList();
    }

    List<CheckResult> connections(List<Guest> alike, List<NodeName> targets) {
        if (targets.isEmpty()) return List.of();
        String hosts = targets.stream().map(NodeName::value).collect(Collectors.joining(" "));
        var answers = new HashMap<String, String[]>();
        String failure = "the root helper does not answer";
        try {
            ask("connect " + alike.getFirst().resource() + " " + hosts)
                    .map(line -> (line + "  ").split(" ", 3))
                    .filter(words -> words[0].matches("reachable|unreachable|untested"))
                    .forEach(words -> answers.put(words[1], words));
        } catch (IOException refused) {
            failure = String.valueOf(refused.getMessage());
        }
        var results = new ArrayList<CheckResult>();
        for (NodeName target : targets) {
            String[] words =
                    answers.getOrDefault(target.value(), new String[] {"untested", "", failure});
            if (words[0].equals("reachable")) continue;
            String text = words[2].strip().replaceFirst("^error: ", "");
            for (Guest guest : alike)
                results.add(
                        words[0].equals("unreachable")
                                ? new CheckResult.Unreachable(guest.resource(), target, text)
                                : new CheckResult.Unchecked(
                                        guest.resource(),
                                        Reason.CONNECTION,
                                        Optional.of(target),
                                        text));
        }
        return List.copyOf(results);
    }

    /// @throws IOException if the helper fails
    List<CheckResult> files(List<Guest> guests) throws IOException {
        String files =
                guests.stream()
                        .flatMap(it -> it.definition().stream())
                        .filter(it -> it.matches("/\\S+"))
                        .distinct()
                        .collect(Collectors.joining(" "));
        Map<String, List<String>> findings =
                (files.isEmpty() ? Stream.<String>empty() : ask("check " + files))
                        .map(line -> line.split(" ", 2))
                        .filter(words -> words.length == 2)
                        .collect(
                                Collectors.groupingBy(
                                        words -> words[0],
                                        Collectors.mapping(
                                                words -> words[1], Collectors.toList())));
        var results = new ArrayList<CheckResult>();
        for (Guest guest : guests) {
            String file = guest.definition().orElse("");
            for (String finding : findings.getOrDefault(file, List.of("unchecked " + file)))
                result(guest, finding).filter(it -> matters(it, guest)).ifPresent(results::add);
        }
        return List.copyOf(results);
    }

    private static Optional<CheckResult> result(Guest guest, String finding) {
        String[] words = (finding + " ").split(" ", 2);
        return words[0].equals("unchecked")
                ? Optional.of(
                        CheckResult.Unchecked.of(
                                guest.resource(),
                                Reason.FILES,
                                "'%s' can't be read, or has an unusual name"
                                        .formatted(words[1].strip())))
                : CheckReport.result(guest.resource(), finding);
    }

    /// With `--copy-storage-all` libvirt creates the disks on the target.
    private static boolean matters(CheckResult result, Guest guest) {
        boolean copiesDisks =
                guest.parameters().getOrDefault("migrate_options", "").contains("--copy-storage");
        return !(copiesDisks
                && result instanceof CheckResult.Lacks(_, var kind, _)
                && kind == MigrationProblem.Kind.FILE_MISSING);
    }

    private Stream<String> ask(String request) throws IOException {
        return helper.run("systole-migration.socket", request).lines();
    }
}
