package io.systole.host.service;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.control.request.service.GuestCondition;
import io.systole.control.request.service.ServiceHost;
import io.systole.host.check.CheckPrograms;
import io.systole.host.check.ServiceProber;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/// The [ServiceHost] of `systoled`. It makes the attempts itself, and needs the root helper only for the hypervisor.
public final class LocalServiceHost implements ServiceHost {
    private final PacemakerTools tools;
    private final RootHelper helper;
    private final Supplier<Element> document;
    private final ConfigurationToken token = new ConfigurationToken();
    private final CheckPrograms programs = CheckPrograms.ofThisHost();
    private final ServiceProber prober = new ServiceProber(programs, HostSlowness::now);

    /// Each examination starts programs, and all guests may fail at once.
    private final Semaphore turns = new Semaphore(8, /* fair= */ true);

    public LocalServiceHost(PacemakerTools tools, RootHelper helper, Supplier<Element> document) {
        this.tools = tools;
        this.helper = helper;
        this.document = document;
    }

    @Override
    public Pending<CheckResult> attempt(String vm, String spec) {
        var request = new HelperRequest.AgentCheck(token.of(document.get()), vm);
        // The helper keeps the time limit itself, so that its own silence is not taken for the
        // guest's.
        return pending(
                spec.startsWith("agent")
                        ? inBackground(
                                () -> ask(request, CheckResult::parse, CheckResult::notChecked))
                        : prober.attempt(
                                spec,
                                ServiceCheck.LIMIT,
                                _ -> CheckResult.notChecked("only root reaches the guest agent")));
    }

    @Override
    public Pending<GuestCondition> examine(String vm) {
        return pending(
                inBackground(() -> {
                    turns.acquireUninterruptibly();
                    try {
                        return ask(
                                new HelperRequest.Examine(vm),
                                GuestCondition::parse,
                                GuestCondition::unknown);
                    } finally {
                        turns.release();
                    }
                }));
    }

    /// If that fails, no guest is known to have passed since its boot, and none is restarted.
    @Override
    public void watchReboots(List<String> vms) {
        var request = new HelperRequest.WatchReboots(token.of(document.get()), vms);
        Thread.startVirtualThread(() -> ask(request, it -> it, it -> it));
    }

    @Override
    public Pending<Reported<Boolean>> powerOff(String vm, OptionalLong diskRequests) {
        return pending(
                inBackground(() ->
                        ask(
                                new HelperRequest.EndGuest(vm, diskRequests),
                                it -> new Reported.Known<>(Boolean.valueOf(it)),
                                Reported.Unknown::new)));
    }

    private <T> T ask(
            HelperRequest request, Function<String, T> parser, Function<String, T> ofError) {
        try {
            return parser.apply(String.join(" ", helper.run(request)));
        } catch (IOException | NumberFormatException failure) {
            return ofError.apply(String.valueOf(failure.getMessage()));
        }
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    private static <T> Pending<T> pending(CompletableFuture<T> work) {
        return () -> work.isDone() ? Optional.of(work.join()) : Optional.empty();
    }

    @Override
    public List<String> commands() {
        return programs.names();
    }

    @Override
    public Map<NodeName, ServiceReport> reports() throws IOException {
        try {
            return tools.reports(ServiceReport.TYPE);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    @Override
    public void publish(ServiceReport report) throws IOException {
        try {
            tools.publish(ServiceReport.TYPE, report);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
