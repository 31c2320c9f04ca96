package io.systole.hosts.cluster;

import java.time.Instant;

/// A call of an agent, from the agent's log.
///
/// @param action   Pacemaker's name for it; a monitor without an interval is a `probe`
/// @param exitCode −1 while it is running
public record Operation(
        Instant at, String host, String resource, String action, int exitCode, boolean isOfClone) {
    private static final int RUNNING = -1;

    static Operation parse(String line) {
        String[] words = line.split(" ");
        return new Operation(
                Instant.ofEpochMilli(Long.parseLong(words[0])),
                words[1],
                words[2],
                words[3],
                words[4].equals("began") ? RUNNING : Integer.parseInt(words[4]),
                words.length > 5);
    }

    public boolean is(String what, String of) {
        return action.equals(what) && resource.equals(of);
    }

    public boolean hasEnded() {
        return exitCode != RUNNING;
    }

    public boolean done(String what) {
        return action.equals(what) && exitCode == 0;
    }
}
