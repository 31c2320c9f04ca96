package io.systole.control.text.output;

import io.systole.cib.document.Element;
import io.systole.control.assessment.why.PlacementExplainer;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.HostStateText;
import io.systole.control.text.format.WhyText;
import io.systole.control.text.format.WrappedText;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A command that only reads the cluster and prints its answer once: `status`, `why`, `why-not`, or the names for shell
/// completion. The command line and `systoled` run the same code for it.
public sealed interface Query {
    /// Returns the command and its arguments, as typed.
    List<String> words();

    /// Returns the answer as data, for JSON output.
    Object data(OperatedCluster cluster);

    /// Returns the answer as text, for a terminal.
    String text(OperatedCluster cluster, Display display, AnsiColors colors);

    /// Returns an error message if the query has a name that the cluster does not know.
    Optional<String> unknownNameError(Snapshot cluster);

    /// Parses the result of [#words]. Returns empty for an unknown command, or a wrong number of arguments.
    static Optional<Query> of(List<String> words) {
        return Optional.ofNullable(
                // The key is the command and the number of words.
                switch (words.isEmpty() ? "" : words.getFirst() + " " + words.size()) {
                    case "status 1" -> new Status();
                    case "why 2" -> new Why(words.get(1));
                    case "why-not 3" -> new WhyNot(words.get(1), words.get(2));
                    case "names 2" ->
                            Stream.of(KnownNames.Kind.values())
                                    .filter(it -> it.name().equals(words.get(1)))
                                    .map(KnownNames::new)
                                    .findFirst()
                                    .orElse(null);
                    default -> null;
                });
    }

    private static Optional<String> unknown(String kind, String name, List<String> known) {
        return known.contains(name)
                ? Optional.empty()
                : Optional.of(NameLookup.unknown(kind, name, known));
    }

    private static List<String> hosts(Snapshot cluster) {
        return cluster.hosts().stream().map(NodeName::value).toList();
    }

    record Status() implements Query {
        @Override
        public List<String> words() {
            return List.of("status");
        }

        @Override
        public Object data(OperatedCluster cluster) {
            return cluster.status();
        }

        @Override
        public String text(OperatedCluster cluster, Display display, AnsiColors colors) {
            ClusterView view = cluster.view();
            return display.localized(StatusTable.of(cluster.status(view), view, colors, display));
        }

        @Override
        public Optional<String> unknownNameError(Snapshot cluster) {
            return Optional.empty();
        }
    }

    /// @param name of a resource or a host
    record Why(String name) implements Query {
        @Override
        public List<String> words() {
            return List.of("why", name);
        }

        @Override
        public Object data(OperatedCluster cluster) {
            Snapshot now = cluster.snapshot();
            var leftovers = cluster.cluster().leftoverDomains().orElse(List.of());
            var reports =
                    hosts(now).contains(name)
                            ? List.of(WhyReport.of(cluster.view(), new NodeName(name)))
                            : WhyReport.of(now, name);
            return reports.stream().map(it -> it.with(leftovers)).toList();
        }

        @Override
        public String text(OperatedCluster cluster, Display display, AnsiColors colors) {
            Snapshot now = cluster.snapshot();
            var text = new StringBuilder();
            LeftoverDomain.about(name, cluster.cluster().leftoverDomains().orElse(List.of()))
                    .forEach(it -> text.append(it.sentence()).append('\n'));
            return text
                    + (hosts(now).contains(name)
                            ? new WrappedText(display)
                                    .paragraph(
                                            HostStateText.why(cluster.view(), new NodeName(name)))
                                    .toString()
                            : WhyText.render(PlacementExplainer.why(now, name), display));
        }

        @Override
        public Optional<String> unknownNameError(Snapshot cluster) {
            return unknown(
                    "VM or host",
                    name,
                    Stream.concat(cluster.resources().stream(), hosts(cluster).stream()).toList());
        }
    }

    record WhyNot(String resource, String host) implements Query {
        @Override
        public List<String> words() {
            return List.of("why-not", resource, host);
        }

        @Override
        public Object data(OperatedCluster cluster) {
            return WhyReport.whyNot(cluster.snapshot(), resource, new NodeName(host));
        }

        @Override
        public String text(OperatedCluster cluster, Display display, AnsiColors colors) {
            return WhyText.render(
                    PlacementExplainer.whyNot(cluster.snapshot(), resource, new NodeName(host)),
                    display);
        }

        @Override
        public Optional<String> unknownNameError(Snapshot cluster) {
            return NameLookup.swapped(cluster.document(), "why-not", resource, host)
                    .or(() -> unknown("VM", resource, cluster.resources()))
                    .or(() -> unknown("host", host, hosts(cluster)));
        }
    }

    /// The names that a shell may complete, one on each line.
    record KnownNames(Kind kind) implements Query {
        public enum Kind {
            hosts,
            vms,
            all
        }

        /// @param document may lack its status
        public List<String> in(Element document) {
            Stream<String> hosts = CibValues.hosts(document).keySet().stream().map(NodeName::value);
            return switch (kind) {
                case hosts -> hosts.toList();
                case vms -> NameLookup.startable(document);
                case all -> Stream.concat(NameLookup.startable(document).stream(), hosts).toList();
            };
        }

        @Override
        public List<String> words() {
            return List.of("names", kind.name());
        }

        @Override
        public Object data(OperatedCluster cluster) {
            return in(cluster.document());
        }

        @Override
        public String text(OperatedCluster cluster, Display display, AnsiColors colors) {
            return in(cluster.document()).stream()
                    .map(it -> it + "\n")
                    .collect(Collectors.joining());
        }

        @Override
        public Optional<String> unknownNameError(Snapshot cluster) {
            return Optional.empty();
        }
    }
}
