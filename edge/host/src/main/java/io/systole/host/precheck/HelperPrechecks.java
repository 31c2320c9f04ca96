package io.systole.host.precheck;

import io.systole.control.cluster.report.MissedPrecheck.Reason;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckFormat;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Requests the migration prechecks of files and connections from the root helper. A precheck that the helper does not answer
/// becomes [PrecheckResult.Unchecked].
record HelperPrechecks(RootHelper helper) {
    /// The parameters from which the agents make the address of the target.
    private static final List<String> CONNECTION =
            List.of(
                    "hypervisor",
                    "remoteuri",
                    "migration_transport",
                    "migration_user",
                    "migration_network_suffix",
                    "node_ip_attribute");

    /// Groups the guests that would migrate over the same connections.
    static Collection<List<Guest>> byConnection(List<Guest> guests) {
        return guests.stream()
                .collect(
                        Collectors.groupingBy(
                                HelperPrechecks::connection,
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values();
    }

    private static List<String> connection(Guest guest) {
        return Stream.concat(
                        Stream.of(guest.kind().name()),
                        CONNECTION.stream().map(it -> guest.parameters().getOrDefault(it, "")))
                .toList();
    }

    /// Tests the connections to the targets, and returns a result for each guest and each target that was not reached.
    ///
    /// @param alike one group of [#byConnection]. The test for its first guest counts for all
    List<PrecheckResult> connections(List<Guest> alike, List<NodeName> targets) {
        if (targets.isEmpty()) return List.of();
        List<String> hosts = targets.stream().map(NodeName::value).toList();
        // Each answer has three fields: the outcome, the host and the reason.
        var answers = new HashMap<String, String[]>();
        String failure = "the root helper does not answer";
        try {
            helper.run(new HelperRequest.Connect(alike.getFirst().resource(), hosts)).stream()
                    // The padding supplies the fields that a line lacks.
                    .map(line -> (line + "  ").split(" ", 3))
                    .filter(words -> words[0].matches("reachable|unreachable|untested"))
                    .forEach(words -> answers.put(words[1], words));
        } catch (IOException refused) {
            failure = String.valueOf(refused.getMessage());
        }
        var results = new ArrayList<PrecheckResult>();
        for (NodeName target : targets) {
            String[] words =
                    answers.getOrDefault(target.value(), new String[] {"untested", "", failure});
            String outcome = words[0];
            if (outcome.equals("reachable")) continue;
            String text = words[2].strip().replaceFirst("^error: ", "");
            for (Guest guest : alike)
                results.add(
                        outcome.equals("unreachable")
                                ? new PrecheckResult.Unreachable(guest.resource(), target, text)
                                : new PrecheckResult.Unchecked(
                                        guest.resource(),
                                        Reason.CONNECTION,
                                        Optional.of(target),
                                        text));
        }
        return List.copyOf(results);
    }

    /// Checks the guests' files. The helper is asked even without guests, because it also removes libvirt's hook after the
    /// last VM.
    ///
    /// @param token   identifies the configuration that names the guests
    /// @param running the VMs that run on this host
    /// @throws IOException if the helper fails
    List<PrecheckResult> files(List<Guest> guests, Set<String> running, String token)
            throws IOException {
        List<String> vms = guests.stream().map(Guest::resource).toList();
        var results =
                new ArrayList<>(
                        helper.run(new HelperRequest.Check(token, vms, running)).stream()
                                .flatMap(it -> PrecheckFormat.parse(it).stream())
                                .toList());
        Set<String> answered =
                results.stream().map(PrecheckResult::resource).collect(Collectors.toSet());
        for (Guest guest : guests)
            if (!answered.contains(guest.resource()))
                results.add(
                        PrecheckResult.Unchecked.of(
                                guest.resource(),
                                Reason.FILES,
                                "'%s' can't be read, or has an unusual name"
                                        .formatted(guest.definition().orElse(""))));
        return List.copyOf(results);
    }
}
