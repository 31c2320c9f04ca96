package io.systole.hosts.chaos;

import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Api;
import io.systole.hosts.operator.EventStream;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// `systoled` on each host, and what they tell.
final class Daemons implements AutoCloseable {
    /// @param powerCuts of its host, before it was started
    private record Daemon(Systoled program, int powerCuts) {}

    private final Cluster cluster;
    private final Map<Host, Daemon> running = new LinkedHashMap<>();
    private final List<EventStream> streams = new ArrayList<>();

    Daemons(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Starts it on the hosts that have booted since, as systemd would have.
    void startMissing() {
        var missing =
                cluster.hosts().stream().filter(host -> host.isOn() && !runsOn(host)).toList();
        for (Host host : missing)
            running.put(host, new Daemon(Systoled.on(host), host.powerCuts().size()));
        for (Host host : missing) {
            Api api = Api.ofThisHost(host);
            until(
                    "systoled answers on " + host,
                    Duration.ofSeconds(1),
                    () -> api.call("GET", "/v1/state", "").succeeded());
            streams.add(api.events(""));
        }
    }

    private boolean runsOn(Host host) {
        Daemon daemon = running.get(host);
        return daemon != null && daemon.powerCuts() == host.powerCuts().size();
    }

    /// A daemon on a busy host may lag behind the cluster.
    Answer state() {
        var states = new ArrayList<Answer>();
        until(
                "systoled has caught up",
                Duration.ofSeconds(1),
                () -> {
                    String version = cluster.version();
                    states.add(Answer.parse(Api.ofThisHost(any().getKey()).get("/v1/state")));
                    return states.getLast().text("index").equals(version);
                });
        return states.getLast();
    }

    Answer history() {
        return Answer.parse(any().getValue().program().systole("history -o json"));
    }

    /// The news of each daemon that has ever run.
    List<List<Answer>> news() {
        return streams.stream()
                .map(events -> events.data("news").stream().map(Answer::parse).toList())
                .toList();
    }

    private Map.Entry<Host, Daemon> any() {
        return running.entrySet().stream()
                .filter(it -> runsOn(it.getKey()))
                .findFirst()
                .orElseThrow();
    }

    /// The daemons end with their hosts.
    @Override
    public void close() {
        streams.forEach(EventStream::close);
    }
}
