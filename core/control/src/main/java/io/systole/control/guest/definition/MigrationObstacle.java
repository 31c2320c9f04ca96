package io.systole.control.guest.definition;

/// A device or setting in a VM's definition that makes the hypervisor refuse a live migration.
///
/// @param subject the element or setting
public record MigrationObstacle(Kind kind, String subject) {
    public enum Kind {
        HOST_DEVICE,
        /// A CPU feature, a kind of memory or a setting that ties the guest to its host.
        SETTING,
        /// A refusal depends on the software versions, or on what the guest does.
        POSSIBLE
    }

    public boolean isCertain() {
        return kind != Kind.POSSIBLE;
    }

    /// Returns a clause that is to follow the VM's name.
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
