package io.systole.cib.patch;

/// A patch does not fit the document. Never leaves this package.
final class PatchMismatchException extends Exception {
    private static final long serialVersionUID = 1;

    private final String reason;

    PatchMismatchException(String reason) {
        super(reason, null, false, false);
        this.reason = reason;
    }

    String reason() {
        return reason;
    }
}
