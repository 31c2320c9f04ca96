package io.systole.hosts.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterHistory;
import io.systole.host.ssh.SshHosts;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.live.LiveCluster;
import io.systole.pacemaker.watch.CibWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs on a host of a cluster. Each line that it reads is a command, and is answered by a line.
final class OperatorProgram {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final LiveCluster cluster;
    private static final Path JOURNAL = Path.of("/var/lib/operator/journal");

    private final Journal journal = new Journal(JOURNAL, Journal.DEFAULT_RETENTION);
    private final AtomicInteger patches = new AtomicInteger();
    private final AtomicInteger readings = new AtomicInteger();
    private Element seen;

    private OperatorProgram(LiveCluster cluster) throws IOException {
        this.cluster = cluster;
        this.seen = cluster.document();
        CibWatch.start(CibWatch.SERVICE, this::updated);
    }

    public static void main(String[] arguments) throws Exception {
        try (var cluster = LiveCluster.connect().reachingHostsBy(SshHosts::from)) {
            var program = new OperatorProgram(cluster);
            var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            System.out.println("ready");
            for (String line = in.readLine(); line != null; line = in.readLine())
                System.out.println(program.answer(line.split(" ")));
        }
    }

    private void updated(CibUpdate update) {
        try {
            journal.write(Instant.now(), update);
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
        (update.patch().isPresent() ? patches : readings).incrementAndGet();
    }

    private String answer(String[] words) throws IOException, InterruptedException {
        return switch (words[0]) {
            case "compare" -> compare();
            case "patches" -> String.valueOf(patches);
            case "readings" -> String.valueOf(readings);
            case "see" -> {
                seen = cluster.document();
                yield "seen";
            }
            case "option" -> change(CibValues.withOption(seen, words[1], words[2]));
            case "drain" -> change(Drain.begin(seen, new NodeName(words[1]), Instant.now()));
            case "undrain" -> change(Drain.end(seen, new NodeName(words[1]), Instant.now()));
            case "migrate" ->
                    change(
                            MigrationRule.begin(
                                    seen, words[1], new NodeName(words[2]), Instant.now()));
            case "maintain" ->
                    change(
                            MaintenanceRun.begin(
                                    seen, Stream.of(words).skip(1).map(NodeName::new).toList()));
            case "worked" ->
                    change(MaintenanceRun.worked(seen, new NodeName(words[1]), Instant.now()));
            case "run" -> MaintenanceRun.of(cluster.document()).toString();
            case "progress" -> progress();
            case "timeline" -> timeline(words[1]);
            case "follow-up" -> followUp();
            case "state" -> view().host(new NodeName(words[1])).toString();
            default -> "unknown: " + words[0];
        };
    }

    /// Which share of each VM has left its host.
    private String progress() {
        var shares = new TreeMap<String, Double>();
        cluster.migrationProgress()
                .orElse(Map.of())
                .forEach((vm, progress) -> shares.put(vm, progress.share()));
        return shares.toString();
    }

    /// The hosts to which a resource was moved, one after another.
    private static String timeline(String resource) throws IOException {
        var history = ClusterHistory.of(new JournalReader(JOURNAL), Instant.EPOCH, Instant.now());
        return history.decisions().stream()
                .flatMap(decision -> decision.movements().stream())
                .filter(movement -> movement.resource().equals(resource))
                .flatMap(movement -> movement.to().stream())
                .map(NodeName::value)
                .collect(Collectors.joining(" "));
    }

    private String change(Element changed) {
        return cluster.change(seen, changed).refusal().orElse("done");
    }

    /// Whether the copy is the document that `cibadmin` tells.
    private String compare() throws IOException, InterruptedException {
        return until(
                "different",
                () -> {
                    Element original = original();
                    return TreeEdit.same(comparable(original), comparable(cluster.document()))
                            ? Optional.of("same")
                            : Optional.empty();
                });
    }

    private static Element original() throws IOException {
        var process = new ProcessBuilder("cibadmin", "--query", "--local").start();
        var text = new String(process.getInputStream().readAllBytes(), UTF_8);
        return XmlTreeReader.parseWithComments(new StringReader(text), "cibadmin")
                        instanceof XmlTreeReader.Parsed.Tree(var root)
                ? root
                : Element.of("none");
    }

    /// Pacemaker tells these attributes one change late.
    private static Element comparable(Element document) {
        Element plain = document;
        for (String late :
                List.of("cib-last-written", "update-origin", "update-client", "update-user"))
            plain = plain.without(late);
        return plain;
    }

    private ClusterView view() {
        return ClusterView.of(cluster.document(), Instant.now(), Policy.CONTINUITY);
    }

    /// Does what is due after a wish, until the cluster is settled and nothing more is.
    private String followUp() throws IOException, InterruptedException {
        return until(
                "not settled",
                () -> {
                    ClusterView view = view();
                    Optional<Element> due = PendingChanges.due(view);
                    due.ifPresent(changed -> cluster.change(view.document(), changed));
                    // VMs return to a host only when its ping attribute is written, which is
                    // dampened.
                    boolean isRefilling =
                            CibValues.hosts(view.document()).keySet().stream()
                                    .anyMatch(
                                            host -> view.host(host) instanceof HostState.Refilling);
                    return view.isSettled() && due.isEmpty() && !isRefilling
                            ? Optional.of("settled")
                            : Optional.empty();
                });
    }

    @FunctionalInterface
    private interface Attempt {
        Optional<String> answer() throws IOException;
    }

    private static String until(String otherwise, Attempt attempt)
            throws IOException, InterruptedException {
        Instant end = Instant.now().plus(PATIENCE);
        while (Instant.now().isBefore(end)) {
            Optional<String> answer = attempt.answer();
            if (answer.isPresent()) return answer.get();
            Thread.sleep(200);
        }
        return otherwise;
    }
}
