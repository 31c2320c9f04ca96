package io.systole.scheduler.actions.plan;

/// Specifies whether a requested action has to happen, or happens only if something else requires it.
public enum Necessity {
    OPTIONAL,
    REQUIRED;

    public static Necessity requiredIf(boolean required) {
        return required ? REQUIRED : OPTIONAL;
    }
}
