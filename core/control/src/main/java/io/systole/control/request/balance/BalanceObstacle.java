package io.systole.control.request.balance;

import io.systole.model.NameList;
import java.util.List;

/// A reason why load balancing rejects a migration that would relieve a host.
enum BalanceObstacle {
    EXCLUDED("has balance=false"),
    PINNED("is pinned"),
    NOT_LIVE("can't migrate live"),
    UNHEALTHY("is unhealthy"),
    DISK_JOB("has a backup or block job running"),
    RESTING("was moved in the last two hours"),
    FAILED_BEFORE("failed to migrate in the last day"),
    NOT_ALLOWED("may not run on the other hosts, or is held where it is"),
    FAILS_CHECK("lacks a definition, disk or bridge on the other hosts, or was cut off there"),
    INTERRUPTS("would interrupt a resource"),
    COMPANIONS("would take other VMs along that may not move, or would fill the target"),
    PREFERS_HOST(
            "would move back at once: a location constraint outweighs its resource-stickiness"),
    RETURNS("would move back at once, or make others move: the resource-stickiness is too low"),
    WEAKENS_PROTECTION("would weaken the protection against the loss of a host");

    private final String predicate;

    BalanceObstacle(String predicate) {
        this.predicate = predicate;
    }

    String sentence(List<String> resources) {
        return resources.size() == 1
                ? "%s %s.".formatted(resources.getFirst(), predicate)
                : "Each of %s %s.".formatted(NameList.and(resources), predicate);
    }
}
