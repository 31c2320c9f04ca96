package io.systole.scheduler.facts.inventory;

/// The values of `resource-discovery`, which decides whether a resource is probed on a node, in rising order of precedence.
public enum ResourceDiscovery {
    ALWAYS,
    NEVER,
    EXCLUSIVE;

    public ResourceDiscovery orStronger(ResourceDiscovery other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
