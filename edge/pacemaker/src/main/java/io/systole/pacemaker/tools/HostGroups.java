package io.systole.pacemaker.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/// The groups of this host's users, also of those that a directory knows.
public final class HostGroups {
    /// Pacemaker lets its members in, and so do Hawk and pcs.
    public static final String OPERATORS = "haclient";

    private HostGroups() {}

    /// None for an unknown user.
    public static Set<String> of(String user) throws IOException {
        Process process =
                new ProcessBuilder("id", "--groups", "--name", "--", user)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var names = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        return Set.copyOf(List.of(names.split("\\s+")));
    }
}
