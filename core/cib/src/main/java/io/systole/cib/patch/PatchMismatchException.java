package io.systole.cib.patch;

/// Thrown if a patch does not fit the CIB. It never leaves this package.
final class PatchMismatchException extends Exception {
    private static final long serialVersionUID = 1;

    private final String reason;

    PatchMismatchException(String reason) {
        // The exception has no cause, no suppression and no stack trace.
        super(reason, null, false, false);
        this.reason = reason;
    }

    String reason() {
        return reason;
    }
}
