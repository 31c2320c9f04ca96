package io.systole.pacemaker.watch;

import io.systole.control.past.history.CibUpdate;
import io.systole.model.PacemakerVersion;
import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.libqb.IpcException;
import io.systole.pacemaker.watch.CibCopy.Outcome;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Notification;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Keeps a live copy of the CIB, and passes each change to a listener, in a thread of its own. It reconnects whenever the
/// connection to Pacemaker's CIB manager is lost, until it is closed.
public final class CibWatch implements AutoCloseable {
    /// The CIB manager's service for clients that only read. It accepts root and the group haclient.
    public static final String SERVICE = "cib_ro";

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /// The longest wait for a notification, and so how long the thread may outlive [#close].
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /// On exit the JVM waits up to 0.3 s for a thread that is blocked in libqb. So the waits for a notification start short and
    /// grow, which lets a short command exit quickly.
    private static final Duration FIRST_WAIT = Duration.ofMillis(10);

    /// How long a new connection waits for its first answer. The time doubles after each failure.
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(2);

    private static final Duration MAX_FIRST_ANSWER = Duration.ofSeconds(30);

    /// What is known of the CIB manager.
    public enum Manager {
        /// The manager has not refused the connection, though it may be slow.
        PRESENT,
        ABSENT,
        /// The manager answers, but its CIB can't be read.
        UNREADABLE
    }

    private final String service;
    private final Consumer<CibUpdate> listener;
    private HeaderLayout layout;
    private Duration firstAnswer = FIRST_ANSWER;
    private volatile Manager manager = Manager.PRESENT;
    private volatile boolean isClosed;
    private volatile Optional<String> problem = Optional.of("not connected yet");

    private CibWatch(String service, HeaderLayout layout, Consumer<CibUpdate> listener) {
        this.service = service;
        this.layout = layout;
        this.listener = listener;
    }

    /// @param listener gets each update in turn. It must return soon: a client that is far behind is disconnected
    public static CibWatch start(String service, Consumer<CibUpdate> listener) {
        return start(service, /* installed= */ Optional.empty(), listener);
    }

    /// @param installed the release of Pacemaker, which saves an attempt with the wrong header layout
    public static CibWatch start(
            String service, Optional<PacemakerVersion> installed, Consumer<CibUpdate> listener) {
        var watch = new CibWatch(service, HeaderLayout.of(installed), listener);
        Thread.ofPlatform().name("watch " + service).daemon().start(watch::run);
        return watch;
    }

    /// Returns why no updates arrive from the cluster, or empty if there is no problem.
    public Optional<String> problem() {
        return problem;
    }

    public Manager manager() {
        return manager;
    }

    private void run() {
        try {
            followAndReconnect();
        } finally {
            manager = Manager.ABSENT;
            problem = Optional.of("the watch has ended");
        }
    }

    private void followAndReconnect() {
        Duration pause = FIRST_PAUSE;
        while (!isClosed) {
            try (var connection = connect()) {
                pause = FIRST_PAUSE;
                follow(connection);
            } catch (MalformedMessageException malformed) {
                manager = Manager.UNREADABLE;
                problem = Optional.of(String.valueOf(malformed.getMessage()));
            } catch (IpcException lost) {
                problem = Optional.of(String.valueOf(lost.getMessage()));
            }
            if (!isClosed) sleep(pause);
            pause = pause.multipliedBy(2);
            if (pause.compareTo(LONGEST_PAUSE) > 0) pause = LONGEST_PAUSE;
        }
    }

    /// Connects. Pacemaker's releases use one of two [HeaderLayout]s, and only an answer shows which. So after a failure the next
    /// attempt uses the other layout.
    private CibConnection connect() throws MalformedMessageException {
        var client = open();
        try {
            var connection = new CibConnection(client, layout, firstAnswer);
            firstAnswer = FIRST_ANSWER;
            return connection;
        } catch (MalformedMessageException | IpcException refused) {
            client.close();
            layout = other(layout);
            // The host may also just be slow.
            if (firstAnswer.compareTo(MAX_FIRST_ANSWER) < 0)
                firstAnswer = firstAnswer.multipliedBy(2);
            throw refused;
        }
    }

    private IpcClient open() {
        try {
            var client = new IpcClient(service, CibConnection.BUFFER);
            if (manager == Manager.ABSENT) manager = Manager.PRESENT;
            return client;
        } catch (IpcException refused) {
            manager = Manager.ABSENT;
            throw refused;
        }
    }

    private void follow(CibConnection connection) throws MalformedMessageException {
        CibCopy copy = reload(connection);
        Duration timeout = FIRST_WAIT;
        while (!isClosed) {
            Optional<Notification> notification = connection.next(timeout);
            // Growing by a thirtieth keeps each wait short compared with the connection's age.
            if (timeout.compareTo(LONGEST_WAIT) < 0) timeout = timeout.plus(timeout.dividedBy(30));
            if (notification.isEmpty()) continue;
            switch (copy.after(notification.get())) {
                case Outcome.Updated(CibUpdate update) -> {
                    copy = new CibCopy(update.document());
                    notifyListeners(update);
                }
                case Outcome.Unchanged _ -> {}
                case Outcome.Outdated _ -> copy = reload(connection);
            }
        }
    }

    /// Queries the whole CIB, and passes it to the listener.
    private CibCopy reload(CibConnection connection) throws MalformedMessageException {
        var copy = new CibCopy(connection.document());
        problem = Optional.empty();
        manager = Manager.PRESENT;
        notifyListeners(new CibUpdate(copy.document(), /* patch= */ Optional.empty()));
        return copy;
    }

    private synchronized void notifyListeners(CibUpdate update) {
        if (!isClosed) listener.accept(update);
    }

    private static HeaderLayout other(HeaderLayout layout) {
        return switch (layout) {
            case UNTIL_3_0_0 -> HeaderLayout.FROM_3_0_1;
            case FROM_3_0_1 -> HeaderLayout.UNTIL_3_0_0;
        };
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /// The listener is not called after this.
    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
