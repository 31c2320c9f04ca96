package io.systole.scheduler.migrationhistory;

/// Work that ends an outage, comes before its end, or has a deadline. Voluntary migrations give way to it.
public sealed interface UrgentWork {
    record Fencing(String subject) implements UrgentWork {}

    /// The host has a deadline.
    record Shutdown(String subject) implements UrgentWork {}

    record Recovery(String subject) implements UrgentWork {}

    /// A monitor has failed, and is repeated before the resource is recovered.
    record RepeatedMonitor(String subject) implements UrgentWork {}

    /// Its migration has failed, and probes must show whether it still runs.
    record Probes(String subject) implements UrgentWork {}

    /// The host or the resource.
    String subject();

    /// As part of a sentence.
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
