package io.systole.pacemaker.tools;

import java.util.List;

/// Prepares a child process whose output Systole parses, so that the host's language does not change its words.
final class ChildProcesses {
    private ChildProcesses() {}

    static ProcessBuilder builder(List<String> command) {
        var builder = new ProcessBuilder(command);
        builder.environment().put("LC_ALL", "C");
        builder.environment().remove("LANGUAGE");
        // For GLib. Without it, Pacemaker's tools refuse arguments that are not ASCII, in any
        // locale.
        builder.environment().put("CHARSET", "UTF-8");
        return builder;
    }
}
