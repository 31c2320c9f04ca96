package io.systole.random.mixture;

import io.systole.cli.conformance.OutputKind;

/// Removes differences that come only from a change of wording since the installed version.
final class Wording {
    private static final String NODE_ATTRIBUTES = "site|standby|maintenance|shutdown";

    private Wording() {}

    static String common(OutputKind kind, String text) {
        return switch (kind) {
            // Functions were renamed; instances without a node had another line.
            case SCORES ->
                    text.replace("pcmk__clone_allocate", "pcmk__clone_assign")
                            .replace("pcmk__bundle_allocate", "pcmk__bundle_assign")
                            .replace(
                                    "promotion score on none: 0",
                                    "promotion score (inactive): -INFINITY");
            // Maintenance was also called "unmanaged", and a move that can't be live was reported
            // as an
            // unrunnable stop.
            case SUMMARY ->
                    text.replaceAll("\\bmaintenance\\b", "unmanaged")
                            .replace("unmanaged, disabled", "disabled, unmanaged")
                            .replaceAll(
                                    "due to unrunnable (\\S+ stop|stonith)\\n",
                                    "due to unmigrateable $1\n");
            // Rules in parameters requested a recheck, fencing actions listed the node's
            // attributes, and
            // of several stops of a clone, notifications named only the one caused by a fencing.
            case GRAPH ->
                    text.replace("stonith-timeout", "fencing-timeout")
                            .replaceAll(" recheck-by=\"\\d+\"", "")
                            .replaceAll(" CRM_meta_(" + NODE_ATTRIBUTES + ")=\"[^\"]*\"", "")
                            .replaceAll(" CRM_meta_notify_stop_\\w+=\"[^\"]*\"", "");
            case DOT -> text;
        };
    }
}
