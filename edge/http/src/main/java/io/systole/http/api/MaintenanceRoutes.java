package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.assessment.status.MaintenanceAdvice;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.execution.MaintenanceRequests;
import io.systole.control.request.execution.MaintenanceRequests.Action;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.plan.RunPlan;
import io.systole.http.api.ApiResponse.Accepted;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.api.RequestSubmitter.Outages;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The API routes that begin, show and control a maintenance run, in which one host after the other is drained and refilled.
///
/// @param changes  submits requests to the cluster, and checks their plans
/// @param operated returns the cluster as a certain user operates it
record MaintenanceRoutes(
        ClusterFeed feed, RequestSubmitter changes, Function<User, OperatedCluster> operated) {
    private static final String PATH = "/v1/maintenance";
    private static final String ACCEPT = "acceptOutages";

    /// The options that are stored with a plan accepted through the API: no reboots, no work command, and no `systole`
    /// command that drives the run.
    private static final RunOptions NO_OPTIONS =
            new RunOptions(
                    /* reboots= */ false,
                    /* hasWork= */ false,
                    /* hasCommand= */ false,
                    /* asksIfReady= */ false);

    /// The body of `POST /v1/maintenance`.
    ///
    /// @param asPlanned accepts only the interruptions of the present plan. The run pauses before any other interruption
    public record NewRun(List<String> hosts, boolean asPlanned) {}

    /// The `systole` command that drives a run holds a lease, to show that it is alive.
    public record Lease(boolean held) {}

    /// Whether a `systole` command holds the lease of the run.
    public record Command(RunCommandState state) {}

    public enum Progress {
        NONE,
        RUNNING,
        PAUSED,
        DONE
    }

    /// @param rebootBegan present while the run waits for the host's reboot
    public record HostOfRun(
            NodeName name,
            State state,
            List<MaintenanceRun.Remark> remarks,
            Optional<Instant> rebootBegan) {}

    /// The state of the present or last maintenance run.
    ///
    /// @param reboots     a host is done only after a new boot
    /// @param interrupted the `systole` command that drives the run has exited, although the run still needs it
    /// @param next        what to do about a run that may not continue by itself, as sentences
    /// @param resume      the command that continues the run
    public record Run(
            Progress state,
            List<HostOfRun> hosts,
            boolean reboots,
            boolean interrupted,
            Optional<String> next,
            String resume) {
        static Run of(Snapshot cluster) {
            var hosts = new ArrayList<HostOfRun>();
            Element document = cluster.document();
            MaintenanceRun.of(document)
                    .forEach((host, state) ->
                            hosts.add(
                                    new HostOfRun(
                                            host,
                                            state,
                                            MaintenanceRun.remarks(cluster, host),
                                            MaintenanceRun.rebootBegan(document, host))));
            RunOptions options = RunOptions.of(document);
            return new Run(
                    progress(hosts),
                    List.copyOf(hosts),
                    options.reboots(),
                    MaintenanceRun.isInterrupted(cluster),
                    MaintenanceAdvice.next(cluster),
                    options.resumeCommand());
        }

        private static Progress progress(List<HostOfRun> hosts) {
            if (hosts.isEmpty()) return Progress.NONE;
            if (hosts.stream().allMatch(host -> host.state().isOver())) return Progress.DONE;
            return hosts.stream().anyMatch(host -> host.state() == State.PAUSED)
                    ? Progress.PAUSED
                    : Progress.RUNNING;
        }
    }

    List<Route> routes() {
        return List.of(
                Route.get(
                        PATH,
                        Run.class,
                        "The present maintenance run, or else the last one",
                        call -> Data.of(Run.of(snapshotWithReports(call)))),
                Route.get(
                        PATH + "/command",
                        Command.class,
                        "Whether a command holds the lease of the run",
                        call -> Data.of(new Command(cluster(call).runCommand()))),
                Route.change(
                        Verb.POST,
                        PATH + "/command",
                        Lease.class,
                        "Take, renew or give up that lease",
                        this::lease),
                Route.change(
                                Verb.POST,
                                PATH,
                                NewRun.class,
                                "Take these hosts out of service one after the other",
                                this::begin)
                        .with(Route.FORCE),
                control("pause", "Begin with no further host", it -> it.make(Action.PAUSE)),
                Route.change(Verb.POST, PATH + "/resume", "Continue after a pause", this::resume)
                        .with(ACCEPT),
                control("skip", "Leave out the present host", it -> it.make(Action.SKIP)),
                control("abort", "Leave out all hosts that remain", it -> it.make(Action.ABORT)),
                Route.change(
                        Verb.POST,
                        PATH + "/worked",
                        "The work on the present host is done",
                        this::worked));
    }

    private Cluster cluster(ApiRequest call) {
        return operated.apply(call.user()).cluster();
    }

    private Snapshot snapshotWithReports(ApiRequest call) {
        return feed.present().with(cluster(call).reports());
    }

    private ApiResponse lease(ApiRequest call, Lease wanted) {
        if (!cluster(call).leaseRun(wanted.held()))
            throw RequestSubmitter.refusal("The cluster can't note the lease.");
        return new Accepted(PATH + "/command");
    }

    private ApiResponse begin(ApiRequest call, NewRun wanted) throws InterruptedException {
        List<NodeName> hosts = NameValidator.hosts(feed.latest().document(), wanted.hosts());
        if (hosts.isEmpty())
            throw Refusal.of(422, "No host", "'hosts' is empty.", "Name at least one host.");
        RunPlan plan = changes.checkRun(call, hosts);
        changeRun(
                call,
                "run " + String.join(" ", wanted.hosts()),
                requests ->
                        wanted.asPlanned()
                                ? requests.run(plan, NO_OPTIONS)
                                : requests.run(hosts, call.isSet(Route.FORCE)));
        return new Accepted(PATH);
    }

    /// Resumes a paused run. With `acceptOutages` the rest of the run is planned again, and its interruptions are accepted.
    private ApiResponse resume(ApiRequest call) throws InterruptedException {
        var requests = new MaintenanceRequests(operated.apply(call.user()), call.reason());
        RequestSubmitter.check(
                call.isSet(ACCEPT)
                        ? requests.resume(changes.planRest(snapshotWithReports(call)), NO_OPTIONS)
                        : requests.resume());
        RequestSubmitter.log(call, "systole maintenance resume");
        return new Accepted(PATH);
    }

    /// Creates the route `POST /v1/maintenance/WORD`.
    ///
    /// @param request changes the run, and returns the reason if that is refused
    private Route control(
            String word, String summary, Function<MaintenanceRequests, Optional<String>> request) {
        return Route.change(
                Verb.POST,
                PATH + "/" + word,
                summary,
                call -> {
                    changeRun(call, word, request);
                    return new Accepted(PATH);
                });
    }

    /// Changes the run or throws a [Refusal], and logs the change as the equivalent `systole maintenance` command.
    private void changeRun(
            ApiRequest call,
            String arguments,
            Function<MaintenanceRequests, Optional<String>> request) {
        var requests = new MaintenanceRequests(operated.apply(call.user()), call.reason());
        RequestSubmitter.check(request.apply(requests));
        RequestSubmitter.log(call, "systole maintenance " + arguments);
    }

    /// Ends the work on the current host by undraining it, so that its VMs return and the run continues. This is refused if
    /// the run asks for a reboot that has not happened.
    private ApiResponse worked(ApiRequest call) throws InterruptedException {
        Optional<NodeName> host =
                MaintenanceRun.of(feed.present().document()).entrySet().stream()
                        .filter(it -> it.getValue() == State.WORKING)
                        .map(it -> it.getKey())
                        .findFirst();
        Snapshot now = snapshotWithReports(call);
        RequestSubmitter.check(
                host.filter(it -> RunOptions.lacksReboot(now, it))
                        .map(it ->
                                "%s has not rebooted, as the run asks. To continue: %s. To skip the host: systole maintenance skip"
                                        .formatted(
                                                it,
                                                RunOptions.of(now.document()).resumeCommand())));
        changes.submit(
                call,
                new UndrainHosts(
                        List.of(
                                host.orElseThrow(() ->
                                        RequestSubmitter.refusal("No host is being worked on."))),
                        /* isAlone= */ false),
                Outages.ACCEPTED);
        return new Accepted(PATH);
    }
}
