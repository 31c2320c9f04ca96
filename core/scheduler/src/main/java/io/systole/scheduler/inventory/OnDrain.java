package io.systole.scheduler.inventory;

/// The values of `on-drain`: what may happen to a running resource that must leave its node although it hasn't failed.
public enum OnDrain {
    /// Only live migration. If that is impossible, the resource stays.
    LIVE("live"),
    /// Live migration if possible, otherwise a stop and a start elsewhere.
    RELOCATE("relocate"),
    /// The resource stops, and stays stopped while its node is drained.
    STOP("stop"),
    /// The resource stays, even on a drained node.
    STAY("stay");

    private final String word;

    OnDrain(String word) {
        this.word = word;
    }

    /// Without a valid value, resources that can migrate are moved only live.
    static OnDrain of(Resource resource, boolean migratable) {
        String wanted = resource.meta("on-drain").orElse("");
        for (OnDrain choice : values()) if (choice.word.equalsIgnoreCase(wanted)) return choice;
        return migratable ? LIVE : RELOCATE;
    }

    @Override
    public String toString() {
        return word;
    }
}
