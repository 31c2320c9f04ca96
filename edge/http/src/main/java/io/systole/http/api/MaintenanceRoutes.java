package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.MaintenanceRun;
import io.systole.control.MaintenanceRun.State;
import io.systole.control.request.MaintenanceRequests;
import io.systole.control.request.OperatedCluster;
import io.systole.control.request.Request;
import io.systole.http.api.Answer.Accepted;
import io.systole.http.api.Answer.Data;
import io.systole.http.api.Changes.Outages;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Maintenance runs: one host after the other is emptied, worked on and refilled.
final class MaintenanceRoutes {
    private static final String PATH = "/v1/maintenance";

    public record NewRun(List<String> hosts) {}

    public enum Progress {
        NONE,
        RUNNING,
        PAUSED,
        DONE
    }

    public record HostOfRun(NodeName name, State state, List<MaintenanceRun.Remark> remarks) {}

    public record Run(Progress state, List<HostOfRun> hosts) {
        static Run of(ClusterFeed feed) {
            var hosts = new ArrayList<HostOfRun>();
            Element document = feed.present().document();
            MaintenanceRun.of(document)
                    .forEach((host, state) ->
                            hosts.add(
                                    new HostOfRun(
                                            host, state, MaintenanceRun.remarks(document, host))));
            return new Run(progress(hosts), List.copyOf(hosts));
        }

        private static Progress progress(List<HostOfRun> hosts) {
            if (hosts.isEmpty()) return Progress.NONE;
            if (hosts.stream().allMatch(host -> host.state().isOver())) return Progress.DONE;
            return hosts.stream().anyMatch(host -> host.state() == State.PAUSED)
                    ? Progress.PAUSED
                    : Progress.RUNNING;
        }
    }

    private final ClusterFeed feed;
    private final Changes changes;
    private final Function<User, OperatedCluster> operated;

    private MaintenanceRoutes(
            ClusterFeed feed, Changes changes, Function<User, OperatedCluster> operated) {
        this.feed = feed;
        this.changes = changes;
        this.operated = operated;
    }

    static List<Route> of(
            ClusterFeed feed, Changes changes, Function<User, OperatedCluster> operated) {
        var routes = new MaintenanceRoutes(feed, changes, operated);
        return List.of(
                Route.get(
                        PATH,
                        Run.class,
                        "The present maintenance run, or else the last one",
                        _ -> Data.of(Run.of(feed))),
                Route.change(
                                Verb.POST,
                                PATH,
                                NewRun.class,
                                "Take these hosts out of service one after the other",
                                routes::begin)
                        .with(Route.FORCE),
                routes.control("pause", "Begin with no further host", MaintenanceRequests::pause),
                routes.control("resume", "Go on after a pause", MaintenanceRequests::resume),
                routes.control("skip", "Leave out the present host", MaintenanceRequests::skip),
                routes.control(
                        "abort", "Leave out all hosts that remain", MaintenanceRequests::abort),
                Route.change(
                        Verb.POST,
                        PATH + "/worked",
                        "The work on the present host is done",
                        routes::worked));
    }

    private Answer begin(Call call, NewRun wanted) throws InterruptedException {
        List<NodeName> hosts = Known.hosts(feed.latest().document(), wanted.hosts());
        if (hosts.isEmpty())
            throw Refusal.of(422, "No host", "'hosts' is empty.", "Name at least one host.");
        changes.checkRun(call, hosts);
        request(call, "run " + String.join(" ", wanted.hosts()), requests -> requests.run(hosts));
        return new Accepted(PATH);
    }

    private Route control(
            String word, String summary, Function<MaintenanceRequests, Optional<String>> request) {
        return Route.change(
                Verb.POST,
                PATH + "/" + word,
                summary,
                call -> {
                    request(call, word, request);
                    return new Accepted(PATH);
                });
    }

    private void request(
            Call call, String words, Function<MaintenanceRequests, Optional<String>> request) {
        var requests = new MaintenanceRequests(operated.apply(call.user()), call.reason());
        Changes.check(request.apply(requests));
        Changes.log(call, "systole maintenance " + words);
    }

    /// The run goes on when the host is back in service.
    private Answer worked(Call call) throws InterruptedException {
        Optional<NodeName> host =
                MaintenanceRun.of(feed.present().document()).entrySet().stream()
                        .filter(it -> it.getValue() == State.WORKING)
                        .map(it -> it.getKey())
                        .findFirst();
        changes.make(
                call,
                new Request.UndrainHosts(
                        List.of(
                                host.orElseThrow(
                                        () -> Changes.refusal("No host is being worked on."))),
                        false),
                Outages.ACCEPTED);
        return new Accepted(PATH);
    }
}
