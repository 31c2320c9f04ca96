package io.systole.cli.command;

/// Ends a command with a message for the operator and an exit code. It is an expected error, so it has no stack trace.
public final class Failure extends RuntimeException {
    /// Incorrect usage.
    public static final int USAGE = 64;

    /// Input file not available.
    public static final int NO_INPUT = 66;

    /// No cluster answers, or something is not installed.
    public static final int UNAVAILABLE = 69;

    /// I/O error occurred.
    public static final int IO = 74;

    /// Timed out while still in progress.
    public static final int TIMEOUT = 75;

    /// Only root, or a member of a group, may do this.
    public static final int NOT_ALLOWED = 77;

    /// Invalid configuration.
    public static final int CONFIGURATION = 78;

    private static final long serialVersionUID = 1;

    private final int exitCode;

    public Failure(int exitCode, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    /// Throws the failure for a change that the cluster has refused.
    ///
    /// @param reason as the cluster gives it
    @SuppressWarnings("DoNotCallSuggester") // It is called for a refusal that may be absent.
    public static void refusedByCluster(String reason) {
        throw new Failure(ExitCodes.FAILED, "The cluster refused it: " + reason);
    }

    public int exitCode() {
        return exitCode;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
