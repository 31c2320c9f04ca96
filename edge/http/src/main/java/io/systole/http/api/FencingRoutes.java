package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.assessment.status.HostFencing;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.control.cluster.view.Snapshot;
import io.systole.http.api.ApiResponse.Accepted;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The API routes that list fence devices and past fencings, fence a host, and confirm that a lost host is off.
record FencingRoutes(Cluster cluster, ClusterFeed feed) {
    private static final String PATH = "/v1/fencings";

    /// How long a request waits for the cluster to refuse a fencing. The fencing itself takes longer.
    private static final long REFUSAL_SECONDS = 2;

    public enum Manner {
        REBOOT,
        OFF
    }

    public record NewFencing(String host, Manner action) {}

    /// @param hosts the hosts that the device can reach
    public record Device(String id, List<NodeName> hosts) {}

    /// @param history the latest first
    /// @param historyUnknown why the history can't be read; `history` is then empty
    public record Fencings(
            boolean enabled,
            List<Device> devices,
            List<HostFencing> hosts,
            List<PastFencing> history,
            Optional<String> historyUnknown) {}

    List<Route> routes() {
        return List.of(
                Route.get(
                        PATH,
                        Fencings.class,
                        "The fence devices, and what they did",
                        _ -> Data.of(fencings())),
                Route.change(
                        Verb.POST,
                        PATH,
                        NewFencing.class,
                        "Cut the power of a host, with all that runs there",
                        this::fence),
                Route.change(
                        Verb.POST,
                        PATH + "/{host}/confirm",
                        "Somebody has seen that a lost host is off",
                        this::confirm));
    }

    private Fencings fencings() {
        Element document = feed.latest().document();
        Snapshot snapshot = feed.latest().snapshot();
        Observation observed = snapshot.observe();
        Map<NodeName, List<String>> devicesOf = new LinkedHashMap<>();
        for (NodeName host : feed.latest().snapshot().hosts())
            devicesOf.put(host, FenceDevices.reaching(document, host));
        var devices = new ArrayList<Device>();
        for (String id : FenceDevices.all(document)) {
            var reached = devicesOf.entrySet().stream().filter(it -> it.getValue().contains(id));
            devices.add(new Device(id, reached.map(Map.Entry::getKey).toList()));
        }
        Reported<List<PastFencing>> past = cluster.fencings();
        List<HostFencing> hosts = HostFencing.of(snapshot, observed.primitives(), past);
        return new Fencings(
                observed.isFencingEnabled(),
                devices,
                hosts,
                past.orElse(List.of()),
                past.whyUnknown());
    }

    /// Starts the fencing in the background. A prompt refusal becomes the response; a later one is announced as an event.
    private ApiResponse fence(ApiRequest call, NewFencing wanted) {
        NodeName host =
                NameValidator.hosts(feed.latest().document(), List.of(wanted.host())).getFirst();
        FenceAction action =
                switch (wanted.action()) {
                    case REBOOT -> FenceAction.REBOOT;
                    case OFF -> FenceAction.OFF;
                };
        RequestSubmitter.log(call, "systole fence " + host);
        var answer =
                new CompletableFuture<ClusterReply>()
                        .completeOnTimeout(
                                ClusterReply.accepted(), REFUSAL_SECONDS, TimeUnit.SECONDS);
        Thread.ofVirtual()
                .start(() -> {
                    ClusterReply reply = cluster.fence(host, action);
                    boolean isLate = !answer.complete(reply);
                    if (isLate)
                        reply.ifRefused(reason ->
                                feed.announce(
                                        "%s could not be fenced: %s.".formatted(host, reason)));
                });
        RequestSubmitter.check(answer.join());
        return new Accepted(PATH);
    }

    private ApiResponse confirm(ApiRequest call) {
        NodeName host = NameValidator.host(feed.latest().document(), call.pathParameter("host"));
        RequestSubmitter.check(cluster.confirmOff(host));
        RequestSubmitter.log(call, "systole fence confirm " + host);
        return new Accepted(PATH);
    }
}
