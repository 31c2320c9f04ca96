package io.systole.scheduler.facts.transfer;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;

/// Reads the node attribute that lists the VMs whose migration off a drained node an operator has cancelled. These VMs stay until
/// the drain is repeated.
public final class CancelledMigrations {
    /// The name of the permanent node attribute. Its value has the form `web,db`.
    public static final String ATTRIBUTE = "systole-cancelled";

    private CancelledMigrations() {}

    public static List<String> parse(String value) {
        return value.isEmpty() ? List.of() : List.of(value.split(",", -1));
    }

    public static boolean includes(Node node, Primitive vm) {
        return parse(node.attribute(ATTRIBUTE).orElse("")).contains(vm.id());
    }
}
