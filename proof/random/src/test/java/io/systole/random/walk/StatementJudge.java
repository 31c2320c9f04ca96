package io.systole.random.walk;

import io.systole.cib.document.Element;
import io.systole.control.ClusterView;
import io.systole.control.Drain;
import io.systole.control.Snapshot;
import io.systole.control.history.EventMessages;
import io.systole.control.status.ClusterStatus;
import io.systole.control.status.HostStatus;
import io.systole.control.status.PlacedResource;
import io.systole.control.status.Protection;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.rehearsal.AgentCall;
import io.systole.rehearsal.RehearsedCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Holds what an operator is told against what really runs in a rehearsed cluster, and takes promises at their word.
final class StatementJudge {
    private static final Duration RECOVERY = Duration.ofMinutes(20);
    private static final int MOST_TRANSITIONS = 100;

    /// One in so many states is judged, because each costs several plans.
    private static final int SAMPLE = 4;

    private final RehearsedCluster cluster;
    private final Random random;
    private final Consumer<String> log;
    private final Consumer<String> broken;

    /// The calls of agents of which nothing has been told yet, as `start web n1`.
    private final Set<String> untold = new HashSet<>();

    private final EventMessages messages;
    private boolean isTrying;

    StatementJudge(
            RehearsedCluster cluster, long seed, Consumer<String> log, Consumer<String> broken) {
        this.cluster = cluster;
        this.random = new Random(seed);
        this.log = log;
        this.broken = broken;
        messages = new EventMessages(cluster.document(), cluster.now());
        cluster.watch(this::changed);
    }

    /// While a promise is tried, no agent may fail.
    boolean isTrying() {
        return isTrying;
    }

    // ---- Events.

    void called(AgentCall call, NodeName host) {
        untold.add(call.action() + " " + call.resource() + " " + host);
    }

    private void changed(Element document) {
        for (String sentence : messages.after(document, cluster.now()))
            if (!hasHappened(sentence)) broken.accept("told, but not so: " + sentence);
    }

    /// The operator has only the words, so the judge goes by them too.
    private boolean hasHappened(String sentence) {
        String[] words = sentence.split("[ .:,]+", -1);
        String subject = words[0];
        Predicate<String> says = text -> sentence.startsWith(text, subject.length() + 1);
        if (says.test("is online")) return isUp(subject);
        if (says.test("is lost") || says.test("has left")) return !isUp(subject);
        if (says.test("has been fenced") || says.test("was fenced"))
            return cluster.fencings().stream()
                    .anyMatch(it -> it.worked() && it.host().isSame(subject));
        if (says.test("is started on"))
            return wasCalled("start", subject, words[4]) && runs(subject, words[4]);
        if (says.test("is stopped on"))
            return wasCalled("stop", subject, words[4]) && !runs(subject, words[4]);
        if (says.test("is promoted on")) return wasCalled("promote", subject, words[4]);
        if (says.test("is demoted on")) return wasCalled("demote", subject, words[4]);
        if (says.test("has arrived on"))
            return wasCalled("migrate_from", subject, words[4]) && runs(subject, words[4]);
        if (says.test("could not migrate from")) return wasCalled("migrate_to", subject, words[5]);
        if (says.test("could not") && words[4].equals("on"))
            return wasCalled(words[3], subject, words[5]);
        return true;
    }

    /// The end of each call may be told once.
    private boolean wasCalled(String task, String resource, String host) {
        return untold.remove(task + " " + resource + " " + host);
    }

    private boolean isUp(String host) {
        return cluster.host(new NodeName(host)).isUp();
    }

    private boolean runs(String resource, String host) {
        return cluster.running().runs(resource, new NodeName(host));
    }

    // ---- The state.

    /// @param faulty resources that may have died without a monitor that could notice
    /// @param watched those whose death must be noticed all the same
    void atRest(Set<String> faulty, List<String> watched) {
        if (random.nextInt(SAMPLE) > 0) return;
        // Without quorum no monitor begins.
        boolean hasQuorum = cluster.document().attribute("have-quorum", "").equals("1");
        for (PlacedResource resource : status().resources()) {
            List<NodeName> really = cluster.running().hosts(resource.id());
            boolean isTrue =
                    switch (resource.state()) {
                        case RUNNING ->
                                really.containsAll(resource.hosts())
                                        || (faulty.contains(resource.id())
                                                && !(hasQuorum && watched.contains(resource.id())));
                        case DOWN, DISABLED -> really.isEmpty();
                        case FAILED -> really.isEmpty() || faulty.contains(resource.id());
                        case MIGRATING, STARTING, STOPPING, UNKNOWN -> true;
                    };
            if (!isTrue)
                broken.accept(
                        "%s is told as %s on %s, but runs on %s"
                                .formatted(
                                        resource.id(), resource.state(), resource.hosts(), really));
        }
    }

    private ClusterStatus status() {
        var snapshot =
                new Snapshot(
                        cluster.document(),
                        cluster.now(),
                        _ -> Policy.CONTINUITY,
                        cluster.reports());
        return ClusterStatus.of(snapshot, ClusterView.withoutAdvice(snapshot), Map.of());
    }

    // ---- Promises.

    /// For the end of a walk, because it takes hosts away.
    void tryPromises() {
        isTrying = true;
        if (random.nextBoolean()) cluster.hosts().forEach(host -> cluster.boot(host.name()));
        recover();
        ClusterStatus status = status();
        List<NodeName> mayLose =
                status.protection().level() == Protection.Level.PROTECTED
                        ? status.hosts().stream().map(HostStatus::name).toList()
                        : status.protection().mayLose();
        if (mayLose.isEmpty()) shutDownWhatMayGo();
        else lose(mayLose.get(random.nextInt(mayLose.size())));
    }

    private void lose(NodeName host) {
        List<String> running = running();
        log.accept("trial: " + host + " may be lost, and is");
        cluster.breakDown(host);
        recover();
        for (String resource : running)
            if (cluster.running().hosts(resource).isEmpty())
                broken.accept("%s may be lost, but %s stays down".formatted(host, resource));
    }

    private void shutDownWhatMayGo() {
        NodeName drained = cluster.hosts().get(random.nextInt(cluster.hosts().size())).name();
        cluster.change(cluster.document(), Drain.begin(cluster.document(), drained, cluster.now()));
        recover();
        List<NodeName> hosts =
                status().hosts().stream()
                        .filter(HostStatus::mayShutDown)
                        .map(HostStatus::name)
                        .filter(host -> isUp(host.value()))
                        .toList();
        if (hosts.isEmpty()) return;
        var before = new LinkedHashMap<String, Integer>();
        running().forEach(resource -> before.put(resource, interruptions(resource)));
        log.accept("trial: " + hosts + " may be shut down, and are");
        hosts.forEach(cluster::shutDown);
        recover();
        before.forEach((resource, count) -> {
            if (interruptions(resource) > count)
                broken.accept("a host may be shut down, but that stops " + resource);
        });
    }

    private int interruptions(String resource) {
        var counters = cluster.running().measured(resource, cluster.now());
        return counters.stops() + counters.crashes();
    }

    private List<String> running() {
        return cluster.resources().single().stream()
                .filter(it -> !cluster.running().hosts(it).isEmpty())
                .toList();
    }

    private void recover() {
        int before = cluster.transitions();
        cluster.runTo(cluster.now().plus(RECOVERY));
        if (cluster.transitions() - before > MOST_TRANSITIONS)
            broken.accept("the cluster does not come to rest");
    }
}
