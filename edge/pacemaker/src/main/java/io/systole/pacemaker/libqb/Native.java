package io.systole.pacemaker.libqb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/// Binds C functions of libqb and libc to method handles, and Java methods to C function pointers.
final class Native {
    /// The soname of all releases of libqb 2.
    private static final String LIBQB = "libqb.so.100";

    private static final Linker LINKER = Linker.nativeLinker();
    private static final SymbolLookup C_LIBRARY = LINKER.defaultLookup();

    /// Loads libqb on first use, so that its absence is an ordinary error.
    private static final class Qb {
        private static final SymbolLookup FUNCTIONS = load();

        private static SymbolLookup load() {
            try {
                return SymbolLookup.libraryLookup(LIBQB, Arena.global());
            } catch (IllegalArgumentException missing) {
                throw new IpcException(
                        LIBQB + " is missing: install the package libqb100 (or libqb)", missing);
            }
        }
    }

    private Native() {}

    static MethodHandle libqb(String name, FunctionDescriptor signature) {
        return LINKER.downcallHandle(Qb.FUNCTIONS.findOrThrow(name), signature);
    }

    static MethodHandle libc(String name, FunctionDescriptor signature, Linker.Option... options) {
        return LINKER.downcallHandle(C_LIBRARY.findOrThrow(name), signature, options);
    }

    /// Returns a handle that calls a function by its address, which is the first argument.
    static MethodHandle byAddress(FunctionDescriptor signature) {
        return LINKER.downcallHandle(signature);
    }

    /// Returns a C function pointer to a method of the target. The method must not throw: that would end the JVM.
    static MemorySegment pointerTo(
            MethodHandles.Lookup lookup,
            Object target,
            String method,
            FunctionDescriptor signature,
            Arena arena) {
        try {
            MethodType type = signature.toMethodType();
            return LINKER.upcallStub(lookup.bind(target, method, type), signature, arena);
        } catch (ReflectiveOperationException misspelled) {
            throw new IllegalStateException("no method " + method, misspelled);
        }
    }

    static FunctionDescriptor returningInt(MemoryLayout... parameters) {
        return FunctionDescriptor.of(JAVA_INT, parameters);
    }

    static FunctionDescriptor returningLong(MemoryLayout... parameters) {
        return FunctionDescriptor.of(JAVA_LONG, parameters);
    }

    static FunctionDescriptor returningPointer(MemoryLayout... parameters) {
        return FunctionDescriptor.of(ADDRESS, parameters);
    }

    static FunctionDescriptor returningNothing(MemoryLayout... parameters) {
        return FunctionDescriptor.ofVoid(parameters);
    }

    /// Wraps an exception from a native call, which can only be a bug in Systole.
    static IllegalStateException unexpected(Throwable thrown) {
        return new IllegalStateException("a native call failed", thrown);
    }
}
