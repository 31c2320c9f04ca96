package io.systole.control.request.lifecycle;

/// Ends `add`, `edit` or `remove` with a message for the operator. It is an expected error, so it has no stack trace.
public final class VmFailure extends RuntimeException {
    public enum Kind {
        /// A host or the cluster has refused a step.
        FAILED,
        /// The command would not work, or would do harm.
        BLOCKED,
        USAGE,
        NOT_FOUND,
        UNREACHABLE,
        TIMEOUT,
        INVALID_DEFINITION
    }

    private static final long serialVersionUID = 1;
    private final Kind kind;

    public VmFailure(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    static VmFailure refusal(String why) {
        return new VmFailure(Kind.BLOCKED, why + "\nNothing has been changed.");
    }

    public static VmFailure invalid(String problem) {
        return new VmFailure(Kind.INVALID_DEFINITION, problem + "\nNothing has been changed.");
    }

    public static VmFailure usage(String message) {
        return new VmFailure(Kind.USAGE, message);
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
