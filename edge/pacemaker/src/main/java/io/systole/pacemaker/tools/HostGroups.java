package io.systole.pacemaker.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/// Looks up the Unix groups of a user with `id`, which also covers the users of a directory service.
public final class HostGroups {
    /// The group whose members Pacemaker, Hawk and pcs admit.
    public static final String OPERATORS = "haclient";

    private HostGroups() {}

    /// Returns the names of the user's groups. An unknown user is in no group.
    public static Set<String> of(String user) throws IOException {
        Process process =
                ChildProcesses.builder(List.of("id", "--groups", "--name", "--", user))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var names = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        return Set.copyOf(List.of(names.split("\\s+")));
    }
}
