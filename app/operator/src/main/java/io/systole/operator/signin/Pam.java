package io.systole.operator.signin;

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

/// Verifies a password and its account through PAM, as a login does. So users of a directory service, expired accounts and locks
/// after too many attempts are respected.
///
/// @param service the name of the PAM configuration in `/etc/pam.d`
record Pam(String service) {
    // From pam_appl.h and _pam_types.h, which all versions share.
    private static final int SUCCESS = 0;
    private static final int CONVERSATION_ERROR = 19;
    private static final int PROMPT_WITHOUT_ECHO = 1;
    private static final int NO_EMPTY_PASSWORDS = 1;

    /// The size in bytes of both `struct pam_message` (a style and a text) and `struct pam_response` (a text and an unused
    /// number), on 64-bit hosts.
    private static final long STRUCT_SIZE = 16;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final SymbolLookup LIBRARY =
            SymbolLookup.libraryLookup("libpam.so.0", Arena.global());
    private static final SymbolLookup C_LIBRARY = LINKER.defaultLookup();

    private static final MethodHandle START =
            function(LIBRARY, "pam_start", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private static final MethodHandle AUTHENTICATE =
            function(LIBRARY, "pam_authenticate", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle ACCOUNT =
            function(LIBRARY, "pam_acct_mgmt", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle END =
            function(LIBRARY, "pam_end", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle CALLOC =
            function(C_LIBRARY, "calloc", ADDRESS, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle STRDUP = function(C_LIBRARY, "strdup", ADDRESS, ADDRESS);

    private static final FunctionDescriptor CONVERSATION =
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, ADDRESS);

    private static MethodHandle function(
            SymbolLookup library, String name, MemoryLayout result, MemoryLayout... parameters) {
        return LINKER.downcallHandle(
                library.findOrThrow(name), FunctionDescriptor.of(result, parameters));
    }

    boolean accepts(String user, String password) {
        try (var arena = Arena.ofConfined()) {
            // `struct pam_conv`: the callback, and a pointer to its data, which is not used.
            MemorySegment conversation = arena.allocate(ADDRESS, 2);
            conversation.set(ADDRESS, 0, new Conversation(arena.allocateFrom(password)).in(arena));
            MemorySegment handlePointer = arena.allocate(ADDRESS);
            int result =
                    (int)
                            START.invokeExact(
                                    arena.allocateFrom(service),
                                    arena.allocateFrom(user),
                                    conversation,
                                    handlePointer);
            if (result != SUCCESS) return false;
            MemorySegment handle = handlePointer.get(ADDRESS, 0);
            result = (int) AUTHENTICATE.invokeExact(handle, NO_EMPTY_PASSWORDS);
            if (result == SUCCESS) result = (int) ACCOUNT.invokeExact(handle, NO_EMPTY_PASSWORDS);
            int _ = (int) END.invokeExact(handle, result);
            return result == SUCCESS;
        } catch (Throwable thrown) {
            throw new IllegalStateException("a native call failed", thrown);
        }
    }

    /// The PAM conversation: gives the password to each prompt that hides its input, and answers no other prompt.
    private record Conversation(MemorySegment password) {
        MemorySegment in(Arena arena) throws ReflectiveOperationException {
            MethodHandle answer =
                    MethodHandles.lookup().bind(this, "answer", CONVERSATION.toMethodType());
            return LINKER.upcallStub(answer, CONVERSATION, arena);
        }

        /// The callback that PAM calls. The responses are allocated by the C library, because PAM frees them. An exception
        /// must not escape, because it would end the JVM.
        @SuppressWarnings("unused") // PAM calls it
        int answer(int count, MemorySegment prompts, MemorySegment answers, MemorySegment data) {
            try {
                var list = (MemorySegment) CALLOC.invokeExact((long) count, STRUCT_SIZE);
                MemorySegment responses = list.reinterpret(count * STRUCT_SIZE);
                MemorySegment messages = prompts.reinterpret(count * ADDRESS.byteSize());
                for (int i = 0; i < count; i++) {
                    MemorySegment message =
                            messages.getAtIndex(ADDRESS, i).reinterpret(STRUCT_SIZE);
                    if (message.get(JAVA_INT, 0) == PROMPT_WITHOUT_ECHO)
                        responses.set(
                                ADDRESS,
                                i * STRUCT_SIZE,
                                (MemorySegment) STRDUP.invokeExact(password));
                }
                answers.reinterpret(ADDRESS.byteSize()).set(ADDRESS, 0, list);
                return SUCCESS;
            } catch (Throwable impossible) {
                return CONVERSATION_ERROR;
            }
        }
    }
}
