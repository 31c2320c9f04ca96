package io.systole.scheduler.facts.inventory;

import java.util.Locale;

/// The values of `on-drain`: what may happen to a running resource that must leave its node although it hasn't failed.
public enum OnDrain {
    /// Only live migration. If that is impossible, the resource stays.
    LIVE,
    /// Live migration if possible, otherwise a stop and a start elsewhere.
    RELOCATE,
    /// The resource stops, and stays stopped while its node is drained.
    STOP,
    /// The resource stays, even on a drained node.
    STAY;

    /// Without a valid value, resources that can migrate are moved only live.
    static OnDrain of(Resource resource, boolean migratable) {
        String wanted = resource.meta("on-drain").orElse("");
        for (OnDrain choice : values()) if (choice.name().equalsIgnoreCase(wanted)) return choice;
        return migratable ? LIVE : RELOCATE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
