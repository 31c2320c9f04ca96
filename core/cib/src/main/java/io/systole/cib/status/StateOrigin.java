package io.systole.cib.status;

import io.systole.cib.document.Element;

/// What has made Pacemaker write a `node_state`, by its `crm-debug-origin`: the name of the function that wrote it.
public enum StateOrigin {
    FENCING,
    /// An election, a join, or a change of the membership.
    MEMBERSHIP,
    /// As in a CIB that was written by hand.
    UNKNOWN;

    public static StateOrigin of(Element state) {
        String origin = state.attribute("crm-debug-origin", "");
        if (origin.contains("stonith") || origin.contains("fenc")) return FENCING;
        return origin.isEmpty() || origin.equals("crm_simulate") ? UNKNOWN : MEMBERSHIP;
    }
}
