package io.systole.control.assessment.status;

import io.systole.cib.Cib;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Two VMs that run on one host, although an optional colocation keeps them apart.
public record SharedHost(String vm, String other, NodeName host, String constraint) {
    /// @param hostOf returns where a VM runs
    public static List<SharedHost> find(Cib cib, Function<String, Optional<NodeName>> hostOf) {
        return Dependencies.of(cib).separations().stream()
                .filter(it -> !it.points().isMandatory())
                .flatMap(it ->
                        hostOf
                                .apply(it.resource())
                                .filter(host -> hostOf.apply(it.with()).equals(Optional.of(host)))
                                .map(host ->
                                        new SharedHost(it.resource(), it.with(), host, it.id()))
                                .stream())
                .toList();
    }

    /// Returns what follows the name of `vm`.
    public String describe() {
        return "shares %s with %s, against the constraint '%s'".formatted(host, other, constraint);
    }
}
