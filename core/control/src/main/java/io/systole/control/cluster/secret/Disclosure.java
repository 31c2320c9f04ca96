package io.systole.control.cluster.secret;

/// Selects whether output shows passwords and other secrets, or masks them.
public enum Disclosure {
    MASKED,
    SHOWN;

    public static Disclosure shownIf(boolean isRequested) {
        return isRequested ? SHOWN : MASKED;
    }
}
