package io.systole.pacemaker.libqb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/// Writes to syslog through the C library, because Java can't reach its datagram socket.
public final class Syslog {
    private static final MethodHandle OPEN =
            Native.libc("openlog", Native.returningNothing(ADDRESS, JAVA_INT, JAVA_INT));
    private static final MethodHandle WRITE =
            Native.libc(
                    "syslog",
                    Native.returningNothing(JAVA_INT, ADDRESS, ADDRESS),
                    Linker.Option.firstVariadicArg(2));
    private static final int WITH_PROCESS_ID = 1;

    /// Create only one per process: the C library keeps the program name.
    public Syslog(String program) {
        try {
            OPEN.invokeExact(
                    Arena.global().allocateFrom(program),
                    WITH_PROCESS_ID, /* default facility */
                    0);
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    /// @param priority eight times the facility, plus the severity
    public void write(int priority, String text) {
        try (Arena arena = Arena.ofConfined()) {
            WRITE.invokeExact(priority, arena.allocateFrom("%s"), arena.allocateFrom(text));
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }
}
