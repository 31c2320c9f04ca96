package io.systole.control.cluster.quorum;

import java.util.Locale;

/// What hosts do when they lose the quorum: the cluster option `no-quorum-policy`.
public enum QuorumLoss {
    STOP,
    FREEZE,
    FENCE,
    IGNORE,

    /// SBD without a disk resets the hosts, whatever the option says.
    RESET;

    /// Returns whether SBD resets the last remaining host even though that host has the quorum. This happens with Corosync's
    /// `two_node`.
    public boolean resetsDespiteQuorum(Votes left) {
        return this == RESET && left.isTwoNode() && left.hosts().size() == 1;
    }

    /// Parses the option's value. `demote` counts as [#STOP], because it stops all that is not promotable, and so all VMs.
    public static QuorumLoss named(String option) {
        return switch (option.toLowerCase(Locale.ROOT)) {
            case "freeze" -> FREEZE;
            case "ignore" -> IGNORE;
            case "suicide", "fence" -> FENCE;
            default -> STOP;
        };
    }

    public boolean takesHostsDown() {
        return this == FENCE || this == RESET;
    }

    /// Describes the loss and its effect, as a clause.
    public String describe() {
        return (this == RESET ? "" : "the quorum would be gone, and ") + consequence();
    }

    /// Describes the effect of losing the quorum.
    public String consequence() {
        return switch (this) {
            case STOP -> "all VMs would be stopped";
            case FREEZE -> "no VM would be recovered any more";
            case FENCE -> "the other hosts would be fenced";
            case RESET -> "the other hosts would reset (SBD without a disk)";
            case IGNORE -> "the other hosts would keep running";
        };
    }
}
