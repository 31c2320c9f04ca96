package io.systole.pacemaker.tools;

/// Thrown when an external tool, usually one of Pacemaker's, fails or can't be run. The message is meant for the operator.
public final class ToolException extends Exception {
    /// The kind of failure.
    public enum Reason {
        /// Pacemaker does not run on this host, or does not answer.
        NO_CLUSTER,
        /// The user is neither root nor a member of the group haclient.
        NOT_ALLOWED,
        /// The tool, or Pacemaker itself, is not installed on this host.
        NOT_INSTALLED,
        TIMEOUT,
        /// The CIB has changed since it was read.
        OUTDATED,
        /// Pacemaker does not accept the configuration.
        INVALID,
        FAILED
    }

    private static final long serialVersionUID = 1;

    private final Reason reason;

    public ToolException(Reason reason, String message) {
        super(
                message,
                /* cause= */ null,
                /* enableSuppression= */ false,
                /* writableStackTrace= */ false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /// Returns this failure with one more sentence.
    public ToolException followedBy(String sentence) {
        return new ToolException(reason, getMessage() + " " + sentence);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
