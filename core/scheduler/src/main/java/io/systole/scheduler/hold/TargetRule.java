package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.placement.BanReason;
import java.util.Optional;

/// Finds one kind of reason why the node that a plan has chosen for a resource is not ready for it.
interface TargetRule {
    Optional<BanReason> refuses(Primitive resource, Node target);
}
