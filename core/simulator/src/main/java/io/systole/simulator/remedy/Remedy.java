package io.systole.simulator.remedy;

/// One thing that a person may do, and what it changes in the document.
///
/// @param deed in the imperative: `set interleave=true on storage`
/// @param condition when it is a good idea; empty if always
public record Remedy(String deed, Harm harm, String condition, Commands commands, Change change) {
    /// The mildest first.
    public enum Harm {
        /// Ends a passing state, or repairs something.
        NONE,
        /// Changes a setting for good.
        SETTING,
        /// Gives up something that somebody has configured on purpose, or needs new hardware.
        CONCESSION,
        /// May cost data.
        RISK,
        /// Unties resources. It is advised only if nothing else helps.
        LAST_RESORT
    }

    Remedy provided(String when) {
        return new Remedy(deed, harm, when, commands, change);
    }

    Remedy as(Harm other) {
        return new Remedy(deed, other, condition, commands, change);
    }

    /// Whether its very purpose is that a resource does not leave.
    boolean holds() {
        return change instanceof Change.Meta it
                && it.name().equals("on-drain")
                && it.value().equals("stay");
    }
}
