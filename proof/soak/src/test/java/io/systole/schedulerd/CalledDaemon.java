package io.systole.schedulerd;

import io.systole.cib.document.Element;
import io.systole.pacemaker.archive.InputArchive;
import io.systole.pacemaker.tools.NodeAttributes;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.wire.SchedulerRequest;
import io.systole.scheduler.LiveScheduler;
import io.systole.simulated.SchedulerCall;
import io.systole.transition.TransitionGraph;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// The scheduler daemon without its connection to Pacemaker. It is in the daemon's package in order to reach its parts.
public final class CalledDaemon {
    private final RequestHandler handler;
    private final DecisionLog decisions;
    private final PublishedAttributes published;
    private volatile Optional<TransitionGraph> graph = Optional.empty();

    public CalledDaemon(Path inputs, Programs programs, InstantSource clock) {
        var log = new PacemakerLog(Optional.of(inputs.resolveSibling("pacemaker.log")), "host");
        var attributes = NodeAttributes.byTool(programs, log::warning);
        handler =
                new RequestHandler(
                        SchedulerSettings.ofEnvironment(Map.of()),
                        clock,
                        log,
                        (cib, now, policy, transition, featureSet) -> {
                            var decision =
                                    LiveScheduler.decide(cib, now, policy, transition, featureSet);
                            graph = Optional.of(decision.graph());
                            return decision;
                        },
                        /* installed= */ Optional.empty(),
                        attributes);
        decisions = new DecisionLog(new InputArchive(inputs), log);
        published = new PublishedAttributes(attributes);
    }

    public TransitionGraph decide(Element document) {
        graph = Optional.empty();
        var request =
                new SchedulerRequest(
                        "pe_calc", "crmd", "", SchedulerCall.FEATURE_SET, "crmd", document);
        DaemonDecision decision = handler.decide(request);
        decisions.logAndSave(request, decision, decisions.slotFor(request, decision));
        decisions.close();
        decision.atRest().ifPresent(it -> published.publish(document, it, decision.notice()));
        return graph.orElseThrow(() -> new AssertionError("no decision: " + decision.notice()));
    }
}
