package io.systole.schedulerd;

import io.systole.pacemaker.archive.InputArchive;
import io.systole.pacemaker.libqb.IpcConnection;
import io.systole.pacemaker.libqb.IpcServer;
import io.systole.pacemaker.tools.NodeAttributes;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import io.systole.pacemaker.wire.SchedulerReply;
import io.systole.pacemaker.wire.SchedulerRequest;
import io.systole.scheduler.LiveScheduler;
import io.systole.schedulerd.LatestRequests.PendingRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/// The server of `pacemaker-schedulerd`: receives the requests of Pacemaker's controller, replies with transition graphs, and
/// logs and saves each decision.
///
/// libqb's thread only receives, and another thread decides, because the controller restarts if it can't deliver its next
/// request. The reply is sent before the decision is logged and saved.
final class SchedulerDaemon {
    /// The buffer size that Pacemaker's own daemons ask for.
    private static final int BUFFER_SIZE = 128 * 1024;

    /// After this many requests without a garbage collection, one runs even if the next request is waiting.
    private static final int MAX_REQUESTS_BETWEEN_GCS = 3;

    /// The wait before a second collection: the last CIB can't be freed until it is saved.
    private static final Duration UNTIL_SAVED = Duration.ofSeconds(10);

    private final PacemakerLog log;

    /// Ends the process if the work passed to `watch` hangs.
    private final Watchdog watchdog;

    private final RequestHandler handler;
    private final DecisionLog decisionLog;

    /// Shows the reasons for holds and the daemon's notices in node attributes. It writes only while the cluster is idle.
    private final PublishedAttributes published;

    private final IpcServer server;

    /// Each connection has a reader, which joins the parts of a long message.
    private final Map<IpcConnection, MessageReader> readers = new WeakHashMap<>();

    private final LatestRequests requests = new LatestRequests();
    private final RecheckTimer recheck;

    /// Makes trial decisions while no request is waiting, so that the JVM has compiled the scheduler when it is needed.
    private final WarmUp warmUp;

    private int lastMessageId;
    private int requestsSinceGc;

    /// What has ended the deciding thread, if anything has. [#run] rethrows it.
    private volatile @Nullable Throwable failure;

    SchedulerDaemon(SchedulerSettings settings, PacemakerLog log, InstantSource clock) {
        this(
                settings,
                log,
                clock,
                LiveScheduler::decide,
                NodeAttributes.byTool(Programs.ofThisHost(), log::warning),
                new PacemakerTools(Programs.ofThisHost()));
    }

    SchedulerDaemon(
            SchedulerSettings settings,
            PacemakerLog log,
            InstantSource clock,
            RequestHandler.Scheduling scheduling,
            NodeAttributes attributes,
            PacemakerTools tools) {
        this.log = log;
        this.watchdog = new Watchdog(settings.stallLimit(), this::endAtOnce);
        this.handler =
                new RequestHandler(
                        settings, clock, log, scheduling, tools.installedVersion(), attributes);
        this.warmUp = new WarmUp(settings.warmUps(), clock, handler::dryRun, log);
        this.recheck = new RecheckTimer(tools, attributes, clock);
        this.decisionLog = new DecisionLog(new InputArchive(settings.inputs()), log);
        this.published = new PublishedAttributes(attributes);
        this.server =
                new IpcServer(
                        settings.service(), settings.transport(), BUFFER_SIZE, this::received);
    }

    /// Serves until [#stop] is called.
    void run() {
        log.notice("Systole is ready to decide for Pacemaker");
        Thread answering =
                Thread.ofPlatform()
                        .daemon()
                        .name("answers")
                        .uncaughtExceptionHandler((_, thrown) -> {
                            failure = thrown;
                            stop();
                        })
                        .start(this::answerAll);
        server.run();
        answering.interrupt();
        try {
            answering.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        recheck.cancel();
        if (failure != null) throw new IllegalStateException(failure);
        decisionLog.close();
        log.notice("Systole has shut down on request");
    }

    void stop() {
        server.stop();
    }

    private void endAtOnce() {
        log.error(
                "Systole hangs and ends itself; Pacemaker starts it again."
                        + " Please report it with the archive of `systole report`");
        Runtime.getRuntime().halt(1);
    }

    private void received(IpcConnection connection, byte[] bytes) {
        watchdog.watch(() -> {
            try {
                readers.computeIfAbsent(connection, _ -> new MessageReader())
                        .read(bytes)
                        .ifPresent(message -> handle(connection, message));
            } catch (MalformedMessageException malformed) {
                log.warning("A message was passed over: " + malformed.getMessage());
            }
        });
    }

    private void handle(IpcConnection connection, Message message) {
        if (message.wantsReceipt()) connection.sendResponse(MessageWriter.receipt(message));
        if (SchedulerRequest.isRequest(message))
            requests.put(new PendingRequest(connection, connection.bufferSize(), message));
        else if (SchedulerRequest.read(message)
                instanceof SchedulerRequest.Reading.Unreadable(var why))
            log.warning("A scheduler request was ignored: " + why);
    }

    private void answerAll() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (requests.isEmpty() && !warmUp.isOver()) {
                    watchdog.watch(warmUp::round);
                } else {
                    giveMemoryBack();
                    answerNext();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void answerNext() throws InterruptedException {
        PendingRequest asked = requests.take();
        watchdog.watch(() -> decide(asked));
        requestsSinceGc++;
    }

    /// Runs the garbage collector between requests. By itself the serial collector frees old CIBs only when the heap has reached
    /// its limit, a quarter of the host's memory.
    private void giveMemoryBack() throws InterruptedException {
        if (!requests.isEmpty() && requestsSinceGc < MAX_REQUESTS_BETWEEN_GCS) return;
        requestsSinceGc = 0;
        System.gc();
        if (requests.staysEmptyFor(UNTIL_SAVED)) System.gc();
    }

    private void decide(PendingRequest asked) {
        recheck.cancel();
        switch (SchedulerRequest.read(asked.message())) {
            case SchedulerRequest.Reading.Asked(var request) ->
                    answer(asked, request, handler.decide(request));
            // Systole can't parse the request's CIB, so Pacemaker's own scheduler decides.
            case SchedulerRequest.Reading.Unparsed it ->
                    answer(asked, it.request(), handler.decide(it));
            case SchedulerRequest.Reading.Unrelated _ -> {}
            case SchedulerRequest.Reading.Unreadable(var why) ->
                    log.warning("A scheduler request was ignored: " + why);
        }
    }

    /// Sends the decision, unless a newer request has arrived: the controller would drop the reply. A decision that is
    /// too large is replaced by an empty one, because the controller would exit without any reply.
    private void answer(PendingRequest asked, SchedulerRequest request, DaemonDecision decision) {
        if (requests.isOutdated(asked) || Thread.currentThread().isInterrupted()) return;
        if (!deliver(asked, request, decision))
            deliver(asked, request, handler.undeliverable(request));
    }

    /// Sends the reply, and then logs the decision, publishes its attributes and sets the timer for the next request.
    ///
    /// @return false if the reply is too large for the client, in which case nothing is sent
    private boolean deliver(
            PendingRequest asked, SchedulerRequest request, DaemonDecision decision) {
        InputArchive.Slot slot = decisionLog.slotFor(request, decision);
        String text = new SchedulerReply(request, decision.graph(), slot.path().toString()).toXml();
        var frames =
                MessageWriter.event(
                        asked.message().layout(), ++lastMessageId, text, asked.bufferSize());
        // Newer header layouts split a long reply. The old one has a single frame, which may not
        // fit.
        if (frames.getFirst().length > asked.bufferSize()) return false;
        server.sendEvents(asked.client(), frames);
        decisionLog.logAndSave(request, decision, slot);
        decision.atRest()
                .ifPresent(rest -> published.publish(request.document(), rest, decision.notice()));
        decision.askAgain().ifPresent(when -> recheck.set(request.document(), when));
        return true;
    }
}
