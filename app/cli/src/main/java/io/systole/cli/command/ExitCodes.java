package io.systole.cli.command;

import io.systole.control.request.ChangePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The exit codes of commands that work on a cluster, and their descriptions for the help. [Failure] has the generic codes.
public final class ExitCodes {
    public static final int FAILED = 1;

    /// With `--plan`: something would change, without an outage.
    public static final int LIVE = 10;

    /// Something would be interrupted, and there is no consent to that.
    public static final int OUTAGE = 11;

    /// A host can't be emptied, or the request can't work.
    public static final int BLOCKED = 12;

    /// A drained host must not be shut down, because the quorum needs it, or may need it.
    public static final int MUST_STAY_ON = 13;

    /// The service check of a VM has not passed.
    public static final int UNHEALTHY = 14;

    /// The descriptions for commands that change nothing.
    public static final List<String> QUERY =
            List.of(
                    " 0:done",
                    "64:invalid usage",
                    "66:there is no such host or VM",
                    "69:no cluster answers on this host",
                    "77:not allowed");

    /// The descriptions for commands that change the cluster.
    public static final List<String> CHANGE = change();

    /// The descriptions for commands that report whether a host may be shut down.
    public static final List<String> DRAIN =
            Stream.concat(
                            CHANGE.stream(),
                            Stream.of(
                                    "13:a host is empty, but the quorum needs it, or may need it"))
                    .sorted()
                    .toList();

    private ExitCodes() {}

    /// Returns the exit code for a plan that is only shown (`--plan`).
    public static int of(ChangePlan.Verdict verdict) {
        return switch (verdict) {
            case NOTHING -> 0;
            case LIVE -> LIVE;
            case OUTAGE -> OUTAGE;
            case BLOCKED -> BLOCKED;
        };
    }

    /// Returns [#CHANGE] with the command's own description of [#BLOCKED].
    ///
    /// @param blocked for example `12:it would be a cycle`
    public static List<String> change(String blocked) {
        return CHANGE.stream().map(it -> it.startsWith(BLOCKED + ":") ? blocked : it).toList();
    }

    private static List<String> change() {
        var codes =
                new ArrayList<>(
                        List.of(
                                " 0:done; with --plan: there is nothing to change",
                                " 1:failed, or refused by the cluster",
                                "10:with --plan: something would change, without an outage",
                                "11:something would be interrupted or leave its pin, and --yes is missing",
                                "12:a host can't be emptied, or a VM can't leave",
                                "14:the check of a VM's service has not passed"));
        // Add the codes of a query except 0, and keep the list sorted: 75 comes before 77.
        codes.addAll(QUERY.subList(1, QUERY.size()));
        codes.add(codes.size() - 1, "75:timed out while still in progress");
        return List.copyOf(codes);
    }
}
