package io.systole.scheduler.migrationhistory;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import java.util.List;

/// The VMs whose migration off a drained node an operator has cancelled. They stay until the drain is repeated.
public final class CancelledMigrations {
    /// A permanent attribute of the node: `web,db`.
    public static final String ATTRIBUTE = "systole-cancelled";

    private CancelledMigrations() {}

    public static List<String> parse(String value) {
        return value.isEmpty() ? List.of() : List.of(value.split(",", -1));
    }

    public static boolean includes(Node node, Primitive vm) {
        return parse(node.attribute(ATTRIBUTE).orElse("")).contains(vm.id());
    }
}
