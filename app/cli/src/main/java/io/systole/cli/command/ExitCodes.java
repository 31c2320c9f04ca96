package io.systole.cli.command;

import io.systole.control.request.change.ChangePlan;
import java.util.List;
import java.util.TreeMap;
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

    public static final String NO_HOST = "66:there is no such host";

    /// The descriptions for commands that change nothing.
    public static final List<String> QUERY = with("66:there is no such host or VM");

    private static final List<String> CHANGE =
            with(
                    QUERY,
                    " 0:done; with --plan: there is nothing to change",
                    " 1:failed, or refused by the cluster",
                    "10:with --plan: something would change, without an outage",
                    "11:something would be interrupted, and --plan is given or --yes is missing",
                    "12:refused, or a VM is held on its host; the reason is shown",
                    "14:the check of a VM's service has not passed",
                    "75:timed out while still in progress");

    /// The descriptions for commands that report whether a host may be shut down.
    public static final List<String> DRAIN =
            change(
                    "11:something would be interrupted or leave its pin, and --plan is given or --yes is missing",
                    "12:refused, or a host can't be emptied",
                    "13:a host is empty, but the quorum needs it, or may need it",
                    NO_HOST);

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

    /// Returns the descriptions for a command that changes the cluster, with its own.
    public static List<String> change(String... own) {
        return with(CHANGE, own);
    }

    /// Returns the descriptions that all commands on a cluster have, with the command's own.
    public static List<String> with(String... own) {
        return with(
                List.of(
                        " 0:done",
                        "64:invalid usage",
                        "69:no cluster answers on this host",
                        "77:not allowed"),
                own);
    }

    /// @param own such as `12:it would be a cycle`; each replaces the usual description of its code
    public static List<String> with(List<String> usual, String... own) {
        var byCode = new TreeMap<Integer, String>();
        Stream.concat(usual.stream(), Stream.of(own))
                .forEach(it -> byCode.put(Integer.valueOf(it.split(":", 2)[0].strip()), it));
        return List.copyOf(byCode.values());
    }
}
