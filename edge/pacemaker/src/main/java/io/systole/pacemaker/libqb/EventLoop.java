package io.systole.pacemaker.libqb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/// The `poll` loop of an [IpcServer]: waits for file descriptors and calls the callbacks that libqb has registered for them. One
/// thread runs it; other threads may call only [#stop] and [#wake].
final class EventLoop {
    private static final MethodHandle POLL =
            Native.libc("poll", Native.returningInt(ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle EVENTFD =
            Native.libc("eventfd", Native.returningInt(JAVA_INT, JAVA_INT));
    private static final MethodHandle WRITE =
            Native.libc("write", Native.returningLong(JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle READ =
            Native.libc("read", Native.returningLong(JAVA_INT, ADDRESS, JAVA_LONG));

    /// Calls the function of a [Watch], whose address is the first argument.
    private static final MethodHandle DISPATCH =
            Native.byAddress(Native.returningInt(JAVA_INT, JAVA_INT, ADDRESS));

    private static final int FOR_EVER = -1;
    private static final int POLL_ENTRY = 8; // int fd, short events, short revents
    private static final int EVENTS_OFFSET = 4;
    private static final int REVENTS_OFFSET = 6;
    private static final short POLLIN = 1;

    /// @param function of type `int (int descriptor, int events, void *data)`
    private record Watch(int events, MemorySegment function, MemorySegment data) {}

    private final Map<Integer, Watch> watches = new LinkedHashMap<>();

    /// The `eventfd` by which [#wake] interrupts `poll`.
    private final int wakeUpDescriptor;

    private volatile boolean stopping;

    EventLoop() {
        try {
            // The counter starts at 0, and no flags are set.
            wakeUpDescriptor = (int) EVENTFD.invokeExact(0, 0);
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    void watch(int descriptor, int events, MemorySegment data, MemorySegment function) {
        watches.put(descriptor, new Watch(events, function, data));
    }

    void forget(int descriptor) {
        watches.remove(descriptor);
    }

    /// Runs until it is stopped.
    ///
    /// @param nextTimeout is called after each wake-up, and returns the longest wait for the next wake-up in milliseconds, or -1
    void run(IntSupplier nextTimeout) {
        while (!stopping) pollOnce(nextTimeout.getAsInt());
    }

    /// Ends the loop as soon as the current callback returns.
    void stop() {
        stopping = true;
        wake();
    }

    /// Ends the current `poll`, by adding 1 to the 8-byte counter of the `eventfd`.
    void wake() {
        try (Arena arena = Arena.ofConfined()) {
            long _ =
                    (long)
                            WRITE.invokeExact(
                                    wakeUpDescriptor, arena.allocateFrom(JAVA_LONG, 1), 8L);
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    private void pollOnce(int milliseconds) {
        // A copy, because the callbacks add and remove watches.
        var watched = List.copyOf(watches.entrySet());
        try (Arena arena = Arena.ofConfined()) {
            // Entry 0 is the eventfd; the watches follow.
            var entries = arena.allocate((long) POLL_ENTRY * (watched.size() + 1), 4);
            setEntry(entries, 0, wakeUpDescriptor, POLLIN);
            for (int i = 0; i < watched.size(); i++)
                setEntry(
                        entries,
                        i + 1,
                        watched.get(i).getKey(),
                        watched.get(i).getValue().events());
            int ready =
                    (int)
                            POLL.invokeExact(
                                    entries,
                                    watched.size() + 1L,
                                    milliseconds < 0 ? FOR_EVER : milliseconds);
            if (ready <= 0) return; // time is up, or a signal came
            // Reading the eventfd resets it.
            if (entries.get(JAVA_SHORT, REVENTS_OFFSET) != 0) {
                long _ = (long) READ.invokeExact(wakeUpDescriptor, arena.allocate(JAVA_LONG), 8L);
            }
            for (int i = 0; i < watched.size(); i++) {
                short events = entries.get(JAVA_SHORT, (i + 1L) * POLL_ENTRY + REVENTS_OFFSET);
                if (events != 0) call(watched.get(i).getKey(), events);
            }
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    private static void setEntry(MemorySegment entries, int index, int descriptor, int events) {
        entries.set(JAVA_INT, (long) index * POLL_ENTRY, descriptor);
        entries.set(JAVA_SHORT, (long) index * POLL_ENTRY + EVENTS_OFFSET, (short) events);
    }

    private void call(int descriptor, int events) throws Throwable {
        Watch watch = watches.get(descriptor);
        if (watch == null) return; // forgotten by a function called before
        int result = (int) DISPATCH.invokeExact(watch.function(), descriptor, events, watch.data());
        // By a result other than 0 the callback asks to be removed.
        if (result != 0) watches.remove(descriptor, watch);
    }
}
