package io.systole.control.cluster.report;

import io.systole.cib.document.Element;
import io.systole.model.ForeignText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A warning of the scheduler daemon for the administrator. It is a transient attribute of the DC, so that any host can show it.
///
/// @param detail the cause, as part of a sentence
public record SchedulerNotice(Kind kind, String detail) {
    /// The prefix of the names of these attributes.
    public static final String PREFIX = "systole-notice-";

    public SchedulerNotice {
        detail = ForeignText.plain(detail);
    }

    public enum Kind {
        /// Systole can't read the CIB.
        UNREADABLE,
        /// Systole's scheduler fails, or takes too long.
        FAILING,
        /// Pacemaker's own scheduler has no answer either.
        UNDECIDED,
        /// Plan verification has left out steps.
        INCOMPLETE;

        public String attribute() {
            return PREFIX + name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns the notices of the present DC. Those that a former DC has left are stale.
    public static List<SchedulerNotice> in(Element document) {
        var pairs =
                document.children("status")
                        .flatMap(status -> status.children("node_state"))
                        .filter(state -> state.id().equals(document.attribute("dc-uuid", "")))
                        .flatMap(state -> state.children("transient_attributes"))
                        .flatMap(Element::selfAndDescendants)
                        .toList();
        var notices = new ArrayList<SchedulerNotice>();
        for (Kind kind : Kind.values())
            for (Element pair : pairs)
                if (pair.attribute("name", "").equals(kind.attribute()))
                    notices.add(new SchedulerNotice(kind, pair.attribute("value", "")));
        return List.copyOf(notices);
    }

    /// Returns whether Pacemaker's own scheduler decides, whatever the policy.
    public boolean isStockDeciding() {
        return kind == Kind.UNREADABLE || kind == Kind.FAILING;
    }

    /// Returns the notice as a clause.
    public String reason() {
        String lead =
                switch (kind) {
                    case UNREADABLE ->
                            "Pacemaker's own scheduler decides, because Systole can't read the configuration";
                    case FAILING ->
                            "Pacemaker's own scheduler decides, because Systole's has failed";
                    case UNDECIDED -> "nothing is decided";
                    case INCOMPLETE -> "the plan check has left out steps that could do harm";
                };
        return lead + ": " + detail;
    }

    public String what() {
        return Character.toUpperCase(reason().charAt(0)) + reason().substring(1) + ".";
    }

    /// Returns the consequence, and what to do.
    public String advice() {
        String report = " Please report it with the archive of `systole report` from the DC.";
        return switch (kind) {
            case UNREADABLE ->
                    "A drain or a failed migration may restart VMs. Upgrade Systole, or undo that change.";
            case FAILING -> "A drain or a failed migration may restart VMs." + report;
            case UNDECIDED ->
                    "Failed resources are not recovered. Scheduling is retried every 10 s; crm_verify -LV may show the cause.";
            case INCOMPLETE ->
                    "Running resources are not affected, but a move or a drain may not finish."
                            + report;
        };
    }

    public String describe() {
        return what() + " " + advice();
    }
}
