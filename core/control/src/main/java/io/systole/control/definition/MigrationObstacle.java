package io.systole.control.definition;

/// A part of a definition because of which the hypervisor refuses a live migration.
///
/// @param subject the element or setting
public record MigrationObstacle(Kind kind, String subject) {
    public enum Kind {
        HOST_DEVICE,
        /// A CPU feature, a kind of memory or a setting that ties the guest to its host.
        SETTING,
        /// It depends on the versions, or on what the guest does.
        POSSIBLE
    }

    public boolean isCertain() {
        return kind != Kind.POSSIBLE;
    }

    /// A clause without its subject, the VM.
    public String describe() {
        return switch (kind) {
            case HOST_DEVICE ->
                    "uses a device of its host (%s), which prevents live migration"
                            .formatted(subject);
            case SETTING -> "has %s, which prevents live migration".formatted(subject);
            case POSSIBLE -> "has %s, which may prevent live migration".formatted(subject);
        };
    }
}
