package io.systole.pacemaker.libqb;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;

/// Whether the library is installed: without it, tests that need it are left out.
public final class Libqb {
    private Libqb() {}

    public static void assumeInstalled() {
        assumeTrue(isInstalled(), "libqb is not installed: apt install libqb100");
    }

    private static boolean isInstalled() {
        try (Arena arena = Arena.ofConfined()) {
            SymbolLookup.libraryLookup("libqb.so.100", arena);
            return true;
        } catch (IllegalArgumentException missing) {
            return false;
        }
    }
}
