package io.systole.summary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;

/// The exit code and the output of a program that has ended.
record ProgramRun(int exitCode, String output) {
    static ProgramRun of(Process process) throws IOException {
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new ProgramRun(process.onExit().join().exitValue(), output);
    }
}
