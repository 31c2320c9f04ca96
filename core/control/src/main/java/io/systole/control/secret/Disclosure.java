package io.systole.control.secret;

/// Whether an answer shows secrets.
public enum Disclosure {
    MASKED,
    SHOWN;

    public static Disclosure shownIf(boolean isAskedFor) {
        return isAskedFor ? SHOWN : MASKED;
    }
}
