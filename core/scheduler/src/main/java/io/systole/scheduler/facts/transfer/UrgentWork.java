package io.systole.scheduler.facts.transfer;

/// Cluster work that takes precedence over voluntary migrations, because it ends an outage, is a precondition for ending one, or
/// has a deadline.
public sealed interface UrgentWork {
    record Fencing(String subject) implements UrgentWork {}

    /// The shutdown of a host or of the cluster, which has a deadline.
    record Shutdown(String subject) implements UrgentWork {}

    record Recovery(String subject) implements UrgentWork {}

    /// A monitor has failed, and is repeated before the resource is recovered.
    record RepeatedMonitor(String subject) implements UrgentWork {}

    /// A resource's migration has failed, and probes must show whether it still runs.
    record Probes(String subject) implements UrgentWork {}

    /// Returns the name of the host or resource.
    String subject();

    /// Returns a noun phrase such as "the fencing of kvm1".
    default String describe() {
        return switch (this) {
            case Fencing(var host) -> "the fencing of " + host;
            case Shutdown(var host) -> "the shutdown of " + host;
            case Recovery(var resource) -> "the recovery of " + resource;
            case RepeatedMonitor(var resource) ->
                    "the repetition of the failed monitor of " + resource;
            case Probes(var resource) -> "the search for " + resource;
        };
    }
}
